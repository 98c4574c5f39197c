using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>登记领回 (强制法 art 28): who fetched the items, and when.</summary>
internal sealed class HandBack(CaseServices services) : SubProcedureAction<Seizure, HandBack.Request>(services)
{
    internal sealed record Request(
        [FormField("领回日期", From = ClockFact.Today)] DateOnly On,
        [FormField("领取人", MaxLength = 50, From = PartyFact.Receiver)] string Receiver,
        long Version
    ) : IRequest
    {
        [FormField(StandIn.RelationLabel, Optional = true, MaxLength = 100, Hint = StandIn.RelationHint, From = PartyFact.ReceiverRelation)]
        public string? ReceiverRelation { get; init; }
    }

    public static readonly Rule<ProcedureRequest<Seizure, Request>> ToParty = new(
        "receiver-unlawful",
        "领取人是当事人，或依法可以代表当事人的人",
        "行政强制法第二十八条",
        it => Receivers.CheckStandIn(it.Work, new(it.Request.Receiver, it.Request.ReceiverRelation, it.Request.On))
    )
    {
        Field = "receiverRelation",
    };

    public static Refusal InvalidDayRefusal => Refusal.OfField("measure-time", "on", "领回日期不得早于解除日期，不得晚于今天，请核对。");

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            .. OnCase(CaseRules.Officers),
            new(
                "already-sold",
                "逾期未领的扣押物未全部拍卖、变卖",
                "查封扣押办法第二十一条",
                async it => it.Procedure.State == SeizureState.Unclaimed && (await DisposeOfSeized.ListUndisposed(it.Procedure, it.Work)).Count == 0,
                "扣押物已经拍卖或变卖，不能登记领回。请“登记没收或处置”。"
            ),
        ];

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [
            new("measure-time", "领回日期在解除之后，不晚于今天", "", it =>
                it.Request.On > it.Today || it.Request.On < it.Procedure.EndedOn ? InvalidDayRefusal : null
            ),
            ToParty,
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        procedure.MarkReturned(procedure.ListUnreturned(), request.On);
        await work.EndClock(Seizure.Claim, "已领回", request.On);
        work.AddHistory($"{request.Receiver.Trim()}于{BeijingTime.InChinese(request.On)}领回");
        return null;
    }
}
