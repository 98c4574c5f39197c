using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>提请先行登记保存 (办法30 art 32): which evidence, and why it may be lost.</summary>
internal sealed class ProposePreservation(CaseServices services) : CaseAction<ProposePreservation.Request>(services)
{
    internal sealed record Request(
        [FormField<Preservation>(Hint = "证据可能灭失或以后难以取得的理由")] string Reason,
        [FormField("证据清单", Optional = true, From = MeasureFact.FirstThing)] IReadOnlyList<HeldThing> Things,
        long Version
    ) : IRequest, IHasReason
    {
        [FormField("清单所列都是可能灭失或以后难以取得的证据，不含生产经营场所", Optional = true)]
        public bool OnlyEvidence { get; init; }
    }

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("no-things", "列明登记保存的证据", PreservationRules.Article, it => ValidateThings(it.Request).Fault()),
            new(
                "not-evidence",
                "登记保存的是证据，不是场所",
                "行政处罚法第五十六条",
                it => !it.Request.OnlyEvidence || ValidateThings(it.Request).Result().Exists(thing => thing.Sort == "场所"),
                "先行登记保存只用于可能灭失或以后难以取得的证据，不能用来封存场所或停止生产。请核实后确认；如需制止排污，请“提请查封扣押”。"
            )
            {
                Field = "onlyEvidence",
            },
            PreservationRules.NotRepeated.For<CaseRequest<Request>>(it => (it.Work, ValidateThings(it.Request).Result())) with
            {
                Field = "things",
            },
        ];

    private static Outcome<List<HeldThing>> ValidateThings(Request request) => HeldThing.ValidateList(request.Things, PreservationRules.Article);

    protected override Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var things = ValidateThings(request).Result();
        var preservation = new Preservation { Reason = request.Reason.Trim(), Things = things.ConvertAll(thing => thing with { Sort = null }) };
        work.Create(preservation, "propose", $"提请先行登记保存 {things.Count} 项");
        return Task.FromResult<Refusal?>(null);
    }
}
