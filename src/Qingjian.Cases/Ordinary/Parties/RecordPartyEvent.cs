using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>登记当事人变动 (办法30 arts 36, 73): a new name, a successor, the party's end, or proof that it still exists.</summary>
internal sealed class RecordPartyEvent(CaseServices services) : CaseAction<RecordPartyEvent.Request>(services)
{
    private const string Article = "生态环境行政处罚办法第七十三条";

    internal sealed record Request(
        long Version,
        [FormField("变动情况", Hint = "当事人分立时，每个承受人登记一次。如登记有误，请按正确的情况重新登记。")] PartyEventKind Kind,
        [FormField("变动或核实的日期", NotFuture = true)] DateOnly On,
        [FormField("证明材料", Hint = "登记机关的查询结果、变更或注销登记通知书、合并协议、死亡证明等。")] string FileId,
        [FormField("新名称或承受人名称", Optional = true, MaxLength = 100)] string? Name = null,
        [FormField("统一社会信用代码", Optional = true, MaxLength = 30, Hint = "变更名称时无需填写。")] string? CreditCode = null,
        [FormField("法定代表人或负责人", Optional = true, MaxLength = 50, Hint = "如变更名称而此项未变，无需填写。")] string? Representative = null,
        [FormField("住所", Optional = true, Hint = "如变更名称而此项未变，无需填写。")] string? Address = null
    ) : IRequest;

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("field-unfit", "变动情况是列出的一种", "", it => !Enum.IsDefined(it.Request.Kind), "请选择变动情况。") { Field = "kind" },
            new(
                "event-day",
                "变动的日期不早于违法行为开始之日",
                "",
                it => it.Request.On < it.Case.Violations().Min(one => one.ActFrom),
                "变动早于违法行为，实施行为的不是现有当事人。请核对日期；如当事人认定有误，请“补正当事人信息”或撤销后另行立案。"
            )
            {
                Field = "on",
            },
            new(
                "no-successor",
                "合并、分立的是法人或其他组织",
                Article,
                it => IsSuccession(it.Request) && it.Case.Party.CountsAs() == PartyKind.Person,
                "自然人和个体工商户的处罚不由他人承受。如当事人死亡，请选择“注销且无承受人，或者死亡”。"
            )
            {
                Field = "kind",
            },
            new(
                "party-undecided",
                "作出决定以后才登记新名称",
                "",
                it => it.Request.Kind == PartyEventKind.Renamed && it.Case is { Decision: null, Daily: null },
                "本案尚未作出决定，请用“补正当事人信息”改为新名称。"
            )
            {
                Field = "kind",
            },
            new(
                "required",
                "写明新名称，或承受人的名称、代码、负责人和住所",
                Article,
                it =>
                    IsSuccession(it.Request)
                        ? new[] { it.Request.Name, it.Request.CreditCode, it.Request.Representative, it.Request.Address }.Any(string.IsNullOrWhiteSpace)
                        : it.Request.Kind == PartyEventKind.Renamed && string.IsNullOrWhiteSpace(it.Request.Name),
                "请填写新名称；如有承受人，请完整填写其名称、统一社会信用代码、负责人和住所。"
            )
            {
                Field = "name",
            },
            new("field-unfit", "承受人的统一社会信用代码能够通过校验", "", it =>
                IsSuccession(it.Request) && !CreditCode.Read(ReadCode(it.Request)).Try(out _, out var why) ? $"{why.Message}。" : null
            )
            {
                Field = "creditCode",
            },
            new(
                "party-other",
                "变更名称不改变统一社会信用代码",
                "",
                it => it.Request.Kind == PartyEventKind.Renamed && FindRenamed(it.Case.Party, it.Request) is null,
                "变更名称不改变统一社会信用代码。代码不同的是另一家单位，请按合并或分立登记；如有多个承受人，请填写更名者的代码。"
            )
            {
                Field = "creditCode",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (await work.Files.Find([request.FileId], work.Cancellation) is not [var proof])
            return Refusal.OfField("no-file", "fileId", "未找到上传的证明材料，请重新上传。");
        work.Audit.AttachFile(proof.Id, proof.Sha256, proof.Size);
        var party = work.Case.Party;
        var renamed = request.Kind == PartyEventKind.Renamed ? FindRenamed(party, request) : null;
        var next =
            renamed is null && !IsSuccession(request)
                ? null
                : new PartyEntry(
                    UserInput.Line(request.Name),
                    renamed is null ? ReadCode(request) : renamed.CreditCode,
                    UserInput.Optional(request.Representative) ?? renamed?.LegalRepresentative,
                    UserInput.Optional(request.Address) ?? renamed!.Address
                );
        var formerName =
            request.Kind == PartyEventKind.Split && party.Events?.LastOrDefault(each => each.Next is not null) is { Kind: PartyEventKind.Split } earlier
                ? earlier.FormerName
                : renamed?.Name ?? party.NameDebtors();
        var change = new PartyEvent(request.Kind, request.On, formerName, next, work.Now);
        work.Case.Party = party with { Events = [.. party.Events ?? [], change] };
        work.AddHistory(
            $"登记当事人变动：{(next is null ? $"{BeijingTime.InChinese(request.On)}，{request.Kind.InChinese()}" : change.Describe().TrimEnd('。'))}"
        );
        // A demand that has not gone out would name the former addressee.
        return next is null ? null : await work.VoidUnserved("当事人已经变动", PaperCode.PaymentDemand);
    }

    private static bool IsSuccession(Request request) => request.Kind is PartyEventKind.Merged or PartyEventKind.Split;

    private static string ReadCode(Request request) => CodeText.Normalise(request.CreditCode, out _);

    private static Party? FindRenamed(Party party, Request request) =>
        party.ListDebtors().FindAll(each => ReadCode(request) is var code && (code.Length == 0 || code == each.CreditCode)) is [var only] ? only : null;
}
