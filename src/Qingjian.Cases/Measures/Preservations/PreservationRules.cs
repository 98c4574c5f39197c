using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>The rules that several steps of a preservation share.</summary>
internal static class PreservationRules
{
    public const string Article = "生态环境行政处罚办法第三十二条";

    public static readonly Rule<ProcedureWork<Preservation>> NotLapsed = new("preservation-lapsed", "保存期限尚未届满", "生态环境行政处罚办法第三十三条", it =>
        it.Procedure.CheckNotLapsed(it.Work)
    );

    public static readonly Rule<(CaseWork Work, IReadOnlyList<HeldThing> Things)> NotRepeated = new(
        "preserved-before",
        "同一证据没有因同一违法行为登记保存过",
        "行政处罚法第五十六条",
        async it =>
            RepeatedMeasure.FindRepeated(it.Work.Case, it.Things, await ListEarlierHolds(it.Work)) is { } hold
                ? $"“{hold.Thing.Name}”已由{hold.Number}登记保存，不得再次登记保存以变相延长期限。请复制、拍照取证，或依法提请查封扣押；如为另一件物品，请在型号、特征中写明区别。"
                : null
    );

    /// <summary>What must be true before a preservation is approved or carried out.</summary>
    public static readonly Rule<ProcedureWork<Preservation>>[] MayBegin =
    [
        ReleaseCall.CaseStands.For<ProcedureWork<Preservation>>(it => it.Work) with
        {
            Article = "生态环境行政处罚办法第三十三条",
        },
        NotRepeated.For<ProcedureWork<Preservation>>(it => (it.Work, it.Procedure.Things)).When(it => it.Procedure.InEffectAt is null),
    ];

    private static async Task<List<RepeatedMeasure.EarlierHold>> ListEarlierHolds(CaseWork work) =>
        [
            .. from earlier in await RepeatedMeasure.ListEarlier<Preservation>(work)
            from thing in earlier.Things
            select new RepeatedMeasure.EarlierHold(thing, earlier.Number, earlier.EndedOn, earlier is { ApprovedAt: null, State: PreservationState.Disposed }),
        ];
}
