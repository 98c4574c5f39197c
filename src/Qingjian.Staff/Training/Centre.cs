namespace Qingjian.Staff.Training;

/// <summary>The training centre of an area: whoever runs training there. What it offers is seen in all areas below it.</summary>
internal static class Centre
{
    public static bool IsOf(string division, Caller caller) => caller.May(Permission.RunTraining) && division.StartsWith(caller.Division, StringComparison.Ordinal);

    /// <summary>Whether the caller's post lies in the centre's area.</summary>
    public static bool Serves(string division, Caller caller) => caller.DivisionCode.StartsWith(DivisionScope.Prefix(division), StringComparison.Ordinal);

    /// <summary>The area itself and all below it, as the guests of a shared row.</summary>
    public static string Audience(string division, IDivisions divisions)
    {
        return NameList.Of(From(division));

        IEnumerable<string> From(string code) => divisions.Below(code).SelectMany(below => From(below.Code)).Prepend(code);
    }

    public static Refusal? Only(string division, Caller caller) =>
        IsOf(division, caller) ? null : Refusal.OfCaller("training-centre", "这一步由开设课程的单位办理。");
}
