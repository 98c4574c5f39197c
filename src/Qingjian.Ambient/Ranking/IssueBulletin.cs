using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Ambient.Ranking;

/// <summary>签发并公开: issues the paper, makes it readable by the public and the counties, and notifies the areas that it warns.</summary>
[Issues("QUALITY-BULLETIN")]
internal sealed class IssueBulletin : EntityAction<QualityBulletin, EmptyRequest>
{
    public const string WarnedMessageKind = "quality.warned";

    public override Task<Refusal?> Guard(QualityBulletin entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.IsAmong(NameList.Split(entity.Writers)) ? Refusal.OfCaller("own-bulletin", "通报不能由起草人或提交人自己签发，请由另一人签发。") : null
        );

    public override async Task<Refusal?> Execute(QualityBulletin entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Guests = NameList.Of(entity.Figures.Air.Select(row => row.Division).Concat(entity.Figures.Water.Select(row => row.Division)));
        var paper = await work.Issue("QUALITY-BULLETIN", head => BulletinPaper.Write(entity, head), title: _ => entity.Title);
        (entity.PaperId, entity.Number, entity.Agency, entity.IssuedAt) = (paper.Id, paper.Number, PaperContent.FromJson(paper.Content).Agency, work.Now);
        foreach (var division in entity.Figures.Warnings.Select(warning => warning.Division).Distinct())
            work.Publish(
                new OutsideNotice(WarnedMessageKind, "", paper.Number!, division, EnterpriseId: null, [division == entity.Division ? "city" : "county"])
                {
                    Path = entity.Path,
                }
            );
        return null;
    }
}
