namespace Qingjian.Staff.Training;

/// <summary>The training centre of an area: whoever runs training there. What it offers is seen in all areas below it.</summary>
internal static class Centre
{
    public static bool IsRunBy(string division, Caller caller) =>
        caller.May(Permission.RunTraining) && division.StartsWith(caller.Division, StringComparison.Ordinal);

    /// <summary>Whether the caller's post lies in the centre's area.</summary>
    public static bool Serves(string division, Caller caller) => caller.DivisionCode.StartsWith(DivisionScope.Prefix(division), StringComparison.Ordinal);

    /// <summary>The area itself and all below it, as the guests of a shared row.</summary>
    public static string BuildAudience(string division, IDivisions divisions)
    {
        return NameList.Of(ListSubtree(division));

        IEnumerable<string> ListSubtree(string code) => divisions.ListChildren(code).SelectMany(below => ListSubtree(below.Code)).Prepend(code);
    }

    public static Refusal? CheckRunBy(string division, Caller caller) =>
        IsRunBy(division, caller) ? null : Refusal.OfCaller("training-centre", "该步骤由开设课程的单位办理。");
}
