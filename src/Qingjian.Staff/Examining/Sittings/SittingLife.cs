namespace Qingjian.Staff.Examining.Sittings;

internal static class SittingLife
{
    private static readonly Way<SittingState> HandedIn = Way.From(SittingState.Writing).To(SittingState.Marking).Or(SittingState.Passed, SittingState.Failed);

    public static readonly Life<Sitting, SittingState> Table = new Life<Sitting, SittingState>("sitting", "答卷")
        .UserAction<HandInSitting, EmptyRequest>("hand-in", "交卷", Permission.ReadPeople, HandedIn)
        .SystemAction<CollectSitting, EmptyRequest>("collect", "时间到，自动交卷", HandedIn)
        .UserAction<MarkSitting, MarkSitting.Request>("mark", "阅卷", Permission.RunTraining, Way.From(SittingState.Marking).To(SittingState.Failed).Or(SittingState.Passed))
        .UserAction<CorrectMark, CorrectMark.Request>(
            "correct",
            "更正评分",
            Permission.RunTraining,
            Way.From(SittingState.Passed, SittingState.Failed).Or(SittingState.Passed, SittingState.Failed)
        );
}
