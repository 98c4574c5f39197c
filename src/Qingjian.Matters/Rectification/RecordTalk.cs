namespace Qingjian.Matters.Rectification;

/// <summary>记录约谈: who came, what was agreed on. A new day may be set.</summary>
[Issues("PROBMINUTE")]
internal sealed class RecordTalk : EntityAction<Problem, RecordTalk.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("约谈日期", NotFuture = true, Code = "problem-talk")] DateOnly On,
        [FormField("参加人员", MaxLength = 500, Picker = Picker.People, Hint = "对方的人员，输入姓名和职务")] string People,
        [FormField("约谈情况", MaxLength = 2000, Hint = "未按期整改的原因、承诺的措施")] string Agreed,
        [FormField("新的整改期限", Optional = true, DaysAhead = 1825, Code = "problem-due")] DateOnly? MendBy = null
    ) : IRequest;

    private static readonly Rule<Problem>[] Rules = [new("act-not-allowed", "已经通知约谈", "", it => !IsSummoned(it), "尚未通知约谈，不能记录约谈。")];

    private static bool IsSummoned(Problem entity) => entity.State is ProblemState.Summoned or ProblemState.HandedOver;

    public override Task<bool> IsOffered(Problem entity, UnitOfWork work) => Task.FromResult(IsSummoned(entity));

    public override Task<Refusal?> Guard(Problem entity, UnitOfWork work) => Rules.Check(entity);

    public override async Task<Refusal?> Execute(Problem entity, Request request, UnitOfWork work)
    {
        entity.MendBy = request.MendBy ?? entity.MendBy;
        return await work.Issue(
            "PROBMINUTE",
            ProblemPapers.BuildFields(
                entity,
                ("约谈日期", PaperWords.Of(request.On)),
                ("参加人员", request.People.Trim()),
                ("约谈情况", request.Agreed.Trim()),
                ("整改期限", PaperWords.Of(entity.MendBy!.Value))
            )
        );
    }
}
