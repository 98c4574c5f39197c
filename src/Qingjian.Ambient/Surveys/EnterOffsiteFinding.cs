namespace Qingjian.Ambient.Surveys;

/// <summary>登记发现, with its pictures.</summary>
internal static class EnterOffsiteFinding
{
    public const int MaxText = 2000;

    internal sealed record Request(
        [FormField<OffsiteFinding>] string EnterpriseId,
        [FormField("手段")] OffsiteKind Kind,
        [FormField<OffsiteFinding>] OffsiteElement Element,
        [FormField<OffsiteFinding>] DateTimeOffset FoundAt,
        [FormField<OffsiteFinding>("情况", Example = "例如：上月取水量是排水量的三倍，去向不明")] string Text,
        [FormField("图片和附件", Optional = true)] IReadOnlyList<string>? FileIds = null
    );

    internal sealed record Entered(string Id);

    public static async Task<Outcome<Entered>> Handle(
        [Validated] Request request,
        AmbientDb db,
        Workflow<OffsiteFinding> workflow,
        ISources sources,
        FileStore files,
        CancellationToken ct
    )
    {
        if (await sources.FindEnterprise(request.EnterpriseId, ct) is not { } source)
            return Refusal.OfField("offsite-source", "enterpriseId", "未找到该企业，或不在您的管辖范围内，请重新选择。");
        if (request.FoundAt > db.Now || request.FoundAt.Year < 2000)
            return Refusal.OfField("offsite-time", "foundAt", "发现时间晚于当前时间，或年份不正确，请改正。");
        List<string> ids = [.. (request.FileIds ?? []).Distinct()];
        var pictures = await files.Find(ids, ct);
        if (pictures.Count != ids.Count)
            return Refusal.OfField("file-unknown", "fileIds", "部分附件未找到，请重新上传。");
        var finding = OffsiteFinding.Create(source, request.Kind, request.Element, request.FoundAt, UserInput.Text(request.Text), db);
        finding.FileIds = ids;
        var work = workflow.BeginCreate(finding, "enter", "登记", ct).WithReason(finding.Text);
        foreach (var picture in pictures)
            work.Audit.AddEvidence("evidence.add", picture.Sha256, picture.Size);
        await workflow.Commit(finding, work);
        return new Entered(finding.Id);
    }
}
