using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>The confirmation comes back with the party's signature; from that day electronic service may rest on it (处罚法 art 61).</summary>
internal sealed class FileSignedAddress(CaseServices services, FileStore files) : CaseAction<FileSignedAddress.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("当事人签名的日期", NotFuture = true, Code = "signed-day", From = PartyFact.ConfirmationDay)] DateOnly SignedOn,
        [FormField("签名的确认书")] IReadOnlyList<string> FileIds
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "no-confirmation",
                "有等待签名的确认书",
                "",
                async it => await ServiceAddress.ListForCase(it) is not [{ SignedOn: null }, ..],
                "没有等待签名的确认书，请先制作送达地址确认书。"
            )
            {
                Hides = true,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("signed-day", "签名日期不早于确认书制作之日", "", async it =>
                (await ServiceAddress.ListForCase(it.Work))[0].PaperId is var id
                && (await it.Work.Db.Set<Paper>().AsNoTracking().SingleAsync(paper => paper.Id == id, it.Work.Cancellation)).PrintedOn is var made
                && it.Request.SignedOn < made
                    ? $"签名日期应在确认书制作之日（{BeijingTime.InChinese(made)}）和今天之间。"
                    : null
            )
            {
                Field = "signedOn",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var address = (await ServiceAddress.ListForCase(work))[0];
        var sheets = await files.Find([.. request.FileIds], work.Cancellation);
        if (sheets.Count != request.FileIds.Distinct().Count())
            return Refusal.OfField("no-file", "fileIds", "部分附件未找到，请重新上传。");
        var paper = await work.Db.Set<Paper>().AsNoTracking().SingleAsync(each => each.Id == address.PaperId, work.Cancellation);
        await work.Db.AddSignedCopy(paper, [.. sheets.OrderBy(sheet => request.FileIds.ToList().IndexOf(sheet.Id))], work.Audit, work.Cancellation);
        address.SignedOn = request.SignedOn;
        work.AddHistory($"当事人签订送达地址确认书，{(address.Electronic is null ? "不同意" : "同意")}电子送达");
        return null;
    }
}
