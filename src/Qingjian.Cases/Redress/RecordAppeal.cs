using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>登记上诉 (行政诉讼法 art 85): the first judgment does not take effect, and the suit goes on in the higher court.</summary>
internal sealed class RecordAppeal(CaseServices services) : SubProcedureAction<Remedy, RecordAppeal.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("上诉日期", NotFuture = true, Code = "remedy-day")] DateOnly On,
        [FormField("二审法院", Picker = Picker.Court, MaxLength = 100)] string Body,
        [FormField("二审案号", MaxLength = 60)] string Number,
        [FormField("一审结果和上诉人", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    protected override async Task<bool> IsOffered(Remedy procedure, CaseWork work) => await Guard(procedure, work) is null;

    protected override Task<Refusal?> Guard(Remedy procedure, CaseWork work) =>
        Task.FromResult(
            procedure is { Kind: RemedyKind.Suit, AppealedOn: null }
                ? null
                : Refusal.Of("no-appeal", "只有第一审的判决、裁定可以上诉（行政诉讼法第八十五条）。")
        );

    protected override Task<Refusal?> Execute(Remedy procedure, Request request, CaseWork work)
    {
        if (request.On < procedure.AnsweredOn)
            return Task.FromResult<Refusal?>(Refusal.OfField("remedy-day", "on", "上诉日期不得早于答辩日期，不得晚于今天。"));
        work.AddHistory($"{procedure.Body}一审（{procedure.Number}）后上诉至{request.Body.Trim()}");
        (procedure.AppealedOn, procedure.Body, procedure.Number) = (request.On, request.Body.Trim(), request.Number.Trim());
        return Task.FromResult<Refusal?>(null);
    }
}
