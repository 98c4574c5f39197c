using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>The entries of the evidence log as a table: the rows and columns that are on the screen, with whole digests.</summary>
internal static class ExportEvidence
{
    private sealed record Line(EvidenceEndpoints.EntryView Entry, string Kind, bool Signed);

    private static readonly SheetColumns<Line> Columns = new()
    {
        ["object"] = new("对象", r => $"{r.Kind} {r.Entry.ObjectId}", 46),
        ["index"] = new("日志序号", r => r.Entry.Index, 12),
        ["type"] = new("类型", r => DescribeType(r.Entry.Type), 16),
        ["at"] = new("时间", r => r.Entry.At, 20),
        ["actor"] = new("经办", r => r.Entry.Actor == "system" ? "系统" : r.Entry.ActorName, 14),
        ["sha256"] = new("校验值（SHA-256）", r => r.Entry.Sha256, 66),
        ["state"] = new(
            "状态",
            r =>
                r.Signed ? "已签入检查点"
                : r.Entry.Index is null ? "待写入"
                : "待签检查点",
            14
        ),
        ["size"] = new("大小（字节）", r => r.Entry.Size, 14),
    };

    public static async Task<FileStreamHttpResult> Handle(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        string? type,
        string? objectType,
        string? objectId,
        PlatformDb db,
        CallerContext caller,
        LocalEvidenceLog evidenceLog,
        ObjectWords words,
        CancellationToken ct
    )
    {
        var signed = EvidenceEndpoints.CountSigned(evidenceLog);
        var rows = await EvidenceEndpoints
            .QueryEntries(query, type, objectType, objectId, db, caller)
            .ToAll(query, EvidenceEndpoints.Sorting, EvidenceEndpoints.BuildTabs(signed), EvidenceEndpoints.View(db), ct);
        return await sheet.Answer(
            "存证条目",
            query,
            Columns,
            rows.Select(r => new Line(r, words.GetLabel(r.ObjectType), r.Index < signed)),
            new AuditRecord("evidence.export", "list", "evidence", $"导出存证条目 {rows.Count} 条"),
            ct
        );
    }

    private static string DescribeType(string type) =>
        type switch
        {
            "evidence.add" => "证据入库",
            "case.step" => "办理步骤",
            "decision" => "决定",
            "reading.batch" => "监测数据批次",
            "audit.batch" => "审计记录批次",
            "config" => "配置变更",
            "key" => "密钥更换",
            "publish" => "公开",
            _ => "其他",
        };
}
