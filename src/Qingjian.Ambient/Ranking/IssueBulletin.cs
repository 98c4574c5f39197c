using Qingjian.Platform.Messages;

namespace Qingjian.Ambient.Ranking;

/// <summary>签发并公开: the paper is issued, the public and the counties read it, and those that it warns are told.</summary>
[Issues("QUALITY-BULLETIN")]
internal sealed class IssueBulletin : ActOn<QualityBulletin, Plain>
{
    public const string Warned = "quality.warned";

    public override Task<Refusal?> Not(QualityBulletin thing, Work work) =>
        Task.FromResult(
            work.Caller.IsAmong(NameList.In(thing.Writers)) ? Refusal.OfCaller("own-bulletin", "通报不能由起草人或者提交人自己签发，请由另一人签发。") : null
        );

    public override async Task<Refusal?> Do(QualityBulletin thing, Plain ask, Work work)
    {
        thing.Guests = NameList.Of(thing.Figures.Air.Select(row => row.Division).Concat(thing.Figures.Water.Select(row => row.Division)));
        var paper = await work.Issue("QUALITY-BULLETIN", head => BulletinPaper.Write(thing, head), title: _ => thing.Title);
        (thing.PaperId, thing.Number, thing.Agency, thing.IssuedAt) = (paper.Id, paper.Number, PaperContent.FromJson(paper.Content).Agency, work.Now);
        foreach (var division in thing.Figures.Warnings.Select(warning => warning.Division).Distinct())
            work.Tell(new OutsideNotice(Warned, "", paper.Number!, division, null, [division == thing.Division ? "city" : "county"]) { Path = thing.Path });
        return null;
    }
}
