using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Transfers.Crime;

namespace Qingjian.Cases.Transfers.Demands;

/// <summary>Adds a procuratorate's opinion to a case in any state. The prosecutor enters it himself, or an officer enters it from the paper.</summary>
internal sealed class EnterDemand(CaseServices services) : CaseAction<EnterDemand.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField<TransferDemand>] string Procuratorate,
        [FormField<TransferDemand>] string Number,
        [FormField("应当移送的理由", MaxLength = 2000)] string Text,
        [FormField("作出日期", Optional = true, Hint = ReplyHints.On)] DateOnly? On = null,
        [FormField("收到日期", Optional = true, Hint = "移送的期限自次日起算；不填默认为今天")] DateOnly? ToldOn = null,
        [FormField("检察意见书", Optional = true, Hint = ReplyHints.Files)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    // A penalty imposed instead of a transfer may be discovered long after the case file was closed.
    protected override bool AfterArchive => true;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.Handler.When(it => !it.Caller.IsOutside) with
            {
                OfCaller = true,
                Condition = "由检察人员提出，或由本案的承办人登记",
            },
            new(
                "demand-open",
                "没有正在办理的检察意见",
                TransferDemand.Article,
                async it => await TransferDemand.FindOpen(it) is not null,
                "本案已有建议移送的检察意见，正在办理。"
            ),
            new(
                "transferred-already",
                "尚未移送公安机关",
                $"{TransferLaw.LinkageMeasures}第十五条",
                async it => (await it.SubProcedures()).Any(procedure => procedure is CrimeTransfer { DeliveredAt: not null } crime && crime.IsStanding()),
                "本案已经移送公安机关；对不立案有异议的，进行立案监督。"
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var demand = new TransferDemand
        {
            Sender = work.Case.Agency.Name,
            Procuratorate = request.Procuratorate.Trim(),
            Number = request.Number.Trim(),
            Recipients = NameList.Of([nameof(Platform.Core.Access.Role.Prosecutor)]),
            AddressedTo = work.Caller.IsOutside ? work.Caller.DivisionCode : work.Case.Agency.Division,
            TransferId = (await work.SubProcedures()).OfType<CrimeTransfer>().FirstOrDefault(crime => crime.IsStanding())?.Id,
        };
        work.AddHistory($"{demand.Procuratorate}建议移送（{demand.Number}）");
        work.Create(demand, "demand", "提出检察意见");
        return await work.RunAction<TransferDemand, ReceiveDemand, Replying>(
            demand,
            new(0, request.Text, demand.Number, request.On, request.ToldOn, request.FileIds)
        );
    }
}
