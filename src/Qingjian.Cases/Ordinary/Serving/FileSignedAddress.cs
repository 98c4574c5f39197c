namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>The confirmation comes back with the party's signature; from that day electronic service may rest on it (处罚法 art 61).</summary>
internal sealed class FileSignedAddress(CaseOffice office, FileStore files) : ActOnCase<FileSignedAddress.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("当事人签名的日期", Past = true, Code = "signed-day")] DateOnly SignedOn,
        [Asks("签名的确认书")] IReadOnlyList<string> FileIds
    ) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => await ServiceAddress.Of(work) is [{ SignedOn: null }, ..];

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        if (await ServiceAddress.Of(work) is not [{ SignedOn: null } address, ..])
            return Refusal.Of("no-confirmation", "没有等待签名的确认书，请先制作送达地址确认书。");
        var made = (await work.Db.Set<Paper>().AsNoTracking().SingleAsync(paper => paper.Id == address.PaperId, work.Stop)).PrintedOn;
        if (request.SignedOn < made)
            return Refusal.OfField("signed-day", "signedOn", $"签名日期应在确认书制作之日（{BeijingTime.InChinese(made)}）和今天之间。");
        var sheets = await files.Find([.. request.FileIds], work.Stop);
        if (sheets.Count != request.FileIds.Distinct().Count())
            return Refusal.OfField("no-file", "fileIds", "有附件没有找到，请重新上传。");
        foreach (var sheet in sheets)
            work.Act.TakeIn(sheet.Id, sheet.Sha256, sheet.Size);
        address.SignedOn = request.SignedOn;
        work.Say($"当事人签订送达地址确认书，{(address.Electronic is null ? "不同意" : "同意")}电子送达");
        return null;
    }
}
