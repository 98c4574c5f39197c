using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Deadlines;

/// <summary>追责期限: which limit applies to an act (ruling U1). The law in force on the day the act ended decides.</summary>
public static class Limitation
{
    /// <summary>The key of the longer limit. For pollution or ecological harm it applies to acts that end on or after the first day of 生态环境法典.</summary>
    private const string HarmLimitKey = "limitation_harm";

    /// <summary>The key of the limit for an act that ended on a day.</summary>
    /// <param name="catalogue">The violation catalogue, whose code rows give the day from which the Code applies.</param>
    /// <param name="actEnded">Day on which the act ended.</param>
    /// <param name="harmsLifeOrHealth">公民生命健康安全且有危害后果.</param>
    /// <param name="pollutes">环境污染、生态破坏等危害后果.</param>
    public static string KeyFor(CauseCatalogue catalogue, DateOnly actEnded, bool harmsLifeOrHealth, bool pollutes)
    {
        var codeInForce = catalogue.All.Any(cause => cause is { Regime: "code", ValidFrom: not null } && actEnded >= cause.ValidFrom);
        return harmsLifeOrHealth || (pollutes && codeInForce) ? HarmLimitKey : "limitation_general";
    }
}
