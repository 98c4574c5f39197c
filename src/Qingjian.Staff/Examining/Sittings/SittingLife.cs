namespace Qingjian.Staff.Examining.Sittings;

internal static class SittingLife
{
    private static readonly Way<SittingState> HandedIn = Way.From(SittingState.Writing).To(SittingState.Marking).Or(SittingState.Passed, SittingState.Failed);

    public static readonly Life<Sitting, SittingState> Table = new Life<Sitting, SittingState>("sitting", "答卷")
        .Act<HandInSitting, EmptyRequest>("hand-in", "交卷", Permission.ReadPeople, HandedIn)
        .House<CollectSitting, EmptyRequest>("collect", "时间到，自动交卷", HandedIn)
        .Act<MarkSitting, MarkSitting.Request>("mark", "阅卷", Permission.RunTraining, Way.From(SittingState.Marking).To(SittingState.Failed).Or(SittingState.Passed))
        .Act<CorrectMark, CorrectMark.Request>(
            "correct",
            "更正评分",
            Permission.RunTraining,
            Way.From(SittingState.Passed, SittingState.Failed).Or(SittingState.Passed, SittingState.Failed)
        );
}
