using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>Finds what stops a seal from working, or soon will. The seal's keepers and the heads see it in their inbox until it is fixed.</summary>
internal sealed class SealWarnings(PlatformDb db, Stamper stamper, PaperReaders readers, IOfficials officials) : IInboxSource
{
    // Set by this project: time enough to order a new certificate.
    private static readonly TimeSpan WarningLeadTime = TimeSpan.FromDays(45);

    internal sealed record Warning(string Step, string Text, DateTimeOffset? DueAt = null);

    public IReadOnlyList<string> Kinds { get; } = ["电子印章"];

    public async Task<List<Warning>> ListWarnings(OfficialSeal seal, CancellationToken ct)
    {
        List<Warning> found = [];
        if (seal.State == OfficialSealState.Retired)
            return found;
        if (await stamper.LoadKeys(seal, ct) is not { } keys)
            return [new("检查密钥和证书", "未找到签名密钥，请修改印章，另选密钥。")];
        foreach (var key in keys.Both)
        {
            var keyLabel = seal.PdfKeyId is null ? "" : $"{(key == keys.Pdf ? "PDF" : "OFD")} 签名密钥：";
            if (key is not { Fault: null, Certificate.NotAfter: var end })
                found.Add(new("检查密钥和证书", keyLabel + key.Fault));
            else if (end - db.Now < WarningLeadTime)
                found.Add(
                    new("更新证书", $"{keyLabel}证书于{PaperWords.Of(BeijingTime.DayOf(end))}到期，到期后不能盖章。请局领导在“签名密钥”中导入新证书。", end)
                );
        }
        if (keys.Ofd.Fault is null && seal.GetIssuedSeal() is { View.NotAfter: var last } issued)
        {
            if (await stamper.CheckIssuedSeal(issued, seal.KeyId, ct) is { } why)
                found.Add(new("更新印章文件", why.Message));
            else if (last - db.Now < WarningLeadTime)
                found.Add(
                    new(
                        "更新印章文件",
                        $"印章于{PaperWords.Of(BeijingTime.DayOf(last))}到期，到期后不能盖章。请向制章单位办理续期，再由局领导导入新的印章文件。",
                        last
                    )
                );
        }
        var staff = await readers.ListInDivision(seal.Division, ct);
        if (seal.Keepers.Concat(seal.Approvers).ExceptBy(staff.Select(each => each.Id), each => each.Id).ToList() is [_, ..] departed)
            found.Add(new("更换人员", $"{PaperReaders.JoinNames(departed)}已经离岗或账号已停用。请局领导修改印章的保管人和审批人。"));
        if (!(await officials.ListAgencies(ct)).Any(agency => agency.Name == seal.AgencyName))
            found.Add(new("重新登记印章", $"机关名称已不是“{seal.AgencyName}”，新文书不再使用该印章。请局领导注销该印章，按新名称登记。"));
        if (SealKeys.Rules.FindFirstRefusal(keys) is { } keyRefusal)
            found.Add(new("补充签名密钥", keyRefusal.Message));
        return found;
    }

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ReadCases))
            return InboxSlice.Empty;
        var seals = await db.Set<OfficialSeal>().AsNoTracking().Where(seal => seal.State == OfficialSealState.InUse).OrderBy(seal => seal.Id).ToListAsync(ct);
        var items = new List<InboxItem>();
        foreach (var seal in seals.Where(each => OfficialSealStateMachine.CheckInCharge(each, db.Caller) is null))
            if (await ListWarnings(seal, ct) is [var first, ..])
                items.Add(
                    new(Kinds[0], seal.Id, seal.Name, first.Step, "系统自检", db.Now, first.DueAt, "待处理", seal.DescribeForInbox().Path)
                    {
                        Matter = first.Text,
                    }
                );
        return new([.. items.Take(max)], items.Count);
    }
}
