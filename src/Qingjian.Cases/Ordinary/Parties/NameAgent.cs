using Qingjian.Cases.Ordinary.NoticeStage;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>委托听证代理人 (处罚法 art 64 item 5): one or two, each with a power of attorney; by the party in its own account, or entered by an officer.</summary>
internal sealed class NameAgent(CaseServices services, FileStore files) : CaseAction<NameAgent.Request>(services)
{
    private const int MaxAgents = 2;

    internal sealed record Request(
        long Version,
        [FormField("代理人姓名", MaxLength = 40)] string Name,
        [FormField("工作单位和职务", MaxLength = 100, Example = "例如：某某律师事务所律师")] string Post,
        [FormField("代理权限", Example = "例如：陈述、申辩、质证，签收文书")] string Powers,
        [FormField("授权委托书")] IReadOnlyList<string> FileIds,
        [FormField("不再委托的代理人", Optional = true, MaxLength = 40, Hint = "如更换代理人，请填写原代理人的姓名。")] string? Replaces = null
    ) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "hearing-not-asked",
                "已经申请听证，听证尚未结束",
                "行政处罚法第六十四条",
                it => it.Case is not { Defence.HearingAskedAt: not null, Hearing: not { RecordedAt: not null } },
                "申请听证以后、听证结束以前，才能委托听证代理人。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("no-agent", "不再委托的是本案的代理人", "", it =>
                UserInput.Line(it.Request.Replaces) is { Length: > 0 } replacedName && it.Case.Defence!.Agents.All(agent => agent.Name != replacedName)
                    ? $"{replacedName}不是本案的代理人，请核对姓名。"
                    : null
            )
            {
                Field = "replaces",
            },
            new("agents-too-many", "最多委托二人", "行政处罚法第六十四条", it =>
                RemainingAgents(it.Case.Defence!, it.Request) is { Count: >= MaxAgents } staying
                    ? $"最多委托二人代理，已经委托{string.Join("、", staying.Select(agent => agent.Name))}。如更换，请注明不再委托的代理人。"
                    : null
            )
            {
                Field = "replaces",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (defence, name, replacedName) = (work.Case.Defence!, UserInput.Line(request.Name), UserInput.Line(request.Replaces));
        var staying = RemainingAgents(defence, request);
        var sheets = await files.Find([.. request.FileIds], work.Cancellation);
        if (sheets.Count != request.FileIds.Distinct().Count())
            return Refusal.OfField("no-file", "fileIds", "未找到授权委托书，请重新上传。");
        foreach (var sheet in sheets)
            work.Audit.AttachFile(sheet.Id, sheet.Sha256, sheet.Size);
        work.Case.Defence = defence with { Agents = [.. staying, new(name, UserInput.Line(request.Post), UserInput.Line(request.Powers), request.FileIds)] };
        work.AddHistory($"委托听证代理人{name}{(replacedName.Length > 0 && replacedName != name ? $"，不再委托{replacedName}" : "")}", request.Powers);
        return null;
    }

    private static List<HearingAgent> RemainingAgents(Defence defence, Request request) =>
        [.. defence.Agents.Where(agent => agent.Name != UserInput.Line(request.Replaces) && agent.Name != UserInput.Line(request.Name))];
}
