using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>制作送达地址确认书 (DOC37), for the party to sign.</summary>
[Issues(PaperCode.ServiceAddress)]
internal sealed class ConfirmAddress(CaseServices services) : CaseAction<ConfirmAddress.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("送达地址", From = PartyFact.Address)] string Address,
        [FormField("收件人", MaxLength = 40, From = PartyFact.Receiver)] string Receiver,
        [FormField("电话", MaxLength = 40, Phone = true, From = PartyFact.ReceiverPhone)] string Phone,
        [FormField("同意电子送达的地址", Optional = true, MaxLength = 100, Hint = "传真、电子邮箱或手机号码；当事人不同意电子送达的留空")]
            string? Electronic = null
    ) : IRequest;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        await Issue(work, request, onlineSignature: null);
        return null;
    }

    /// <param name="onlineSignature">Names who confirms it online now; null leaves a line for a handwritten signature.</param>
    public static async Task Issue(CaseWork work, Request request, string? onlineSignature)
    {
        var (address, receiver) = (UserInput.Line(request.Address), UserInput.Line(request.Receiver));
        var electronic = UserInput.Line(request.Electronic) is { Length: > 0 } agreed ? agreed : null;
        var paper = await work.Issue(PaperCode.ServiceAddress, _ =>
            ServicePapers.AddressBlocks(work.Case, address, receiver, UserInput.Line(request.Phone), electronic, onlineSignature)
        );
        work.Db.Add(
            new ServiceAddress
            {
                Id = NewId.Make(),
                CaseId = work.Case.Id,
                Division = work.Case.Division,
                Address = address,
                Receiver = receiver,
                Electronic = electronic,
                PaperId = paper.Id,
                Ordinal = (await ServiceAddress.ListForCase(work)).Count + 1,
                SignedOn = onlineSignature is null ? null : work.Today,
            }
        );
    }
}
