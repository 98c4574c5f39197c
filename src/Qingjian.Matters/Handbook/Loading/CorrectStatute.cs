namespace Qingjian.Matters.Handbook.Loading;

/// <summary>更正: creates a draft copy. The text stays unchanged until a second person confirms the copy. This is also how a text
/// withdrawn by mistake is restored.</summary>
internal sealed class CorrectStatute(MattersDb db, IInstallationArea area) : StatuteAct<ReasonRequest>(area)
{
    public override async Task<Refusal?> Guard(StatuteText entity, UnitOfWork work) =>
        await base.Guard(entity, work)
        ?? (
            await db.Set<StatuteText>().AnyAsync(each => each.CorrectsId == entity.Id && each.State == StatuteTextState.Drafted, work.Cancellation)
                ? Refusal.Of("statute-being-corrected", "已经有一份更正稿在等待核对。请在“导入记录”中继续修改该更正稿，或先将其撤回。")
                : null
        );

    public override Task<Refusal?> Execute(StatuteText entity, ReasonRequest request, UnitOfWork work)
    {
        var copy = new StatuteText
        {
            Id = NewId.Make(),
            Name = entity.Name,
            Title = entity.Title,
            Issuer = entity.Issuer,
            Document = entity.Document,
            FirstDay = entity.FirstDay,
            LastDay = entity.LastDay,
            Whole = entity.Whole,
            FileId = entity.FileId,
            FileName = entity.FileName,
            CorrectsId = entity.Id,
        }.SetArticles(entity.Articles, work.Caller, work.Now);
        work.AddHistory("起草更正稿").LinkTo($"/statute-texts/{copy.Id}").Create(copy, "copy", "起草更正稿");
        return Task.FromResult<Refusal?>(null);
    }
}
