using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Quality.Checks;

/// <summary>对应证据: the officers say which evidence proves which element of the violation. What they said before is replaced.</summary>
internal sealed class LinkEvidence(CaseServices services, ElementLaw law) : CaseAction<LinkEvidence.Request>(services)
{
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Links">Every tick of the table.</param>
    internal sealed record Request(long Version, IReadOnlyList<EvidenceLink> Links) : IRequest;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("evidence-unfit", "所勾选的证据能够证明该要件", "行政处罚法第四十六条", async it =>
                (
                    from piece in await it.Work.LoadEvidence()
                    from element in law.ListElements(it.Case)
                    where it.Request.Links.Contains(new(element.Id, piece.Id)) && !element.Fits(piece)
                    select $"“{piece.Name}”不能证明“{element.Name}”。这一要件须由{element.Accepts}证明，请取消勾选。"
                ).FirstOrDefault()
            )
            {
                Field = "links",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var elements = law.ListElements(work.Case);
        var evidence = (await work.LoadEvidence()).ToDictionary(each => each.Id, each => each.Ordinal);
        if (request.Links.Any(link => link is null || !evidence.ContainsKey(link.EvidenceId) || elements.All(element => element.Id != link.ElementId)))
            return Refusal.OfField("link-unknown", "links", "所选的要件或证据不属于本案，请刷新后重新选择。");

        var row = await EvidenceLinks.FindOrAdd(work);
        (row.Links, row.Seen) = ([.. request.Links.Distinct()], evidence.Values.DefaultIfEmpty().Max());
        work.AddHistory($"对应证据：{elements.Count}项要件中{row.Links.DistinctBy(link => link.ElementId).Count()}项有证据");
        return null;
    }
}
