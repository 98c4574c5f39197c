namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>委托听证代理人 (处罚法 art 64 item 5): one or two, each with a power of attorney; by the party in its own account, or entered by an officer.</summary>
internal sealed class NameAgent(CaseOffice office, FileStore files) : ActOnCase<NameAgent.Request>(office)
{
    private const int Most = 2;

    internal sealed record Request(
        long Version,
        [Asks("代理人姓名", Most = 40)] string Name,
        [Asks("工作单位和职务", Most = 100, Example = "例如：某某律师事务所律师")] string Post,
        [Asks("代理权限", Example = "例如：陈述、申辩、质证，签收文书")] string Powers,
        [Asks("授权委托书")] IReadOnlyList<string> FileIds,
        [Asks("不再委托的代理人", Optional = true, Most = 40, Hint = "更换代理人的，填写原代理人的姓名。")] string? Replaces = null
    ) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => await Not(work) is null;

    protected override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(
            work.Case is { Defence.HearingAskedAt: not null, Hearing: not { RecordedAt: not null } }
                ? null
                : Refusal.Of("hearing-not-asked", "申请听证以后、听证结束以前，才能委托听证代理人（行政处罚法第六十四条）。")
        );

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var (defence, name, leaves) = (work.Case.Defence!, Typed.Line(request.Name), Typed.Line(request.Replaces));
        if (leaves.Length > 0 && defence.Agents.All(agent => agent.Name != leaves))
            return Refusal.OfField("no-agent", "replaces", $"{leaves}不是本案的代理人，请核对姓名。");
        var staying = defence.Agents.Where(agent => agent.Name != leaves && agent.Name != name).ToList();
        if (staying.Count >= Most)
            return Refusal.OfField(
                "agents-too-many",
                "replaces",
                $"最多委托二人代理（行政处罚法第六十四条），已经委托{string.Join("、", staying.Select(agent => agent.Name))}。更换的，请写明不再委托哪一位。"
            );
        var sheets = await files.Find([.. request.FileIds], work.Stop);
        if (sheets.Count != request.FileIds.Distinct().Count())
            return Refusal.OfField("no-file", "fileIds", "没有找到授权委托书，请重新上传。");
        foreach (var sheet in sheets)
            work.Act.TakeIn(sheet.Id, sheet.Sha256, sheet.Size);
        work.Case.Defence = defence with { Agents = [.. staying, new(name, Typed.Line(request.Post), Typed.Line(request.Powers), request.FileIds)] };
        work.Say($"委托听证代理人{name}{(leaves.Length > 0 && leaves != name ? $"，不再委托{leaves}" : "")}", request.Powers);
        return null;
    }
}
