namespace Qingjian.Monitoring.Contract;

/// <summary>What the meters of 用电监控 say. All answers are scoped to the caller of the present scope.</summary>
public interface IElectricity
{
    /// <summary>The power use of enterprises, each during its own period; those without meters are left out.</summary>
    /// <param name="hours">By id of the enterprise.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyDictionary<string, PowerUse>> LoadPowerUse(
        IReadOnlyDictionary<string, (DateTimeOffset From, DateTimeOffset Until)> hours,
        CancellationToken ct
    );

    /// <summary>Treatment out of step with production, and days on which an ordered stop or limit was not carried out; in no order.</summary>
    /// <param name="query">Area, days and a part of the enterprise's name.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<PowerBreach>> ListBreaches(ListQuery query, CancellationToken ct);
}

/// <summary>An enterprise in some hours, by its meters.</summary>
/// <param name="Stood">The production meters reported for the whole period, and none showed production running.</param>
/// <param name="Breaches">Chinese sentences on treatment that was out of step then.</param>
public sealed record PowerUse(bool Stood, IReadOnlyList<string> Breaches);

/// <summary>Something that the meters showed.</summary>
/// <param name="Id">Object id.</param>
/// <param name="EnterpriseId">The enterprise.</param>
/// <param name="EnterpriseName">Its name.</param>
/// <param name="Division">Its division code.</param>
/// <param name="At">When it began.</param>
/// <param name="Say">Chinese sentence, readable by itself.</param>
/// <param name="Path">Page of the console that shows it.</param>
public sealed record PowerBreach(string Id, string EnterpriseId, string EnterpriseName, string Division, DateTimeOffset At, string Say, string Path);
