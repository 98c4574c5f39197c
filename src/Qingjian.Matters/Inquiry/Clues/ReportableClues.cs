using System.Runtime.CompilerServices;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>The clues that a superior assigned under a number and that have been answered, for the table that is sent back.</summary>
internal sealed class ReportableClues(MattersDb db, ISources sources) : IReportable
{
    private static readonly Dictionary<string, Func<Clue, SourceEnterprise?, object?>> Table = new()
    {
        ["交办编号"] = (clue, _) => clue.SentNumber,
        ["交办单位"] = (clue, _) => clue.SentBy,
        ["签收日期"] = (clue, _) => clue.SentReceivedOn,
        ["反馈期限"] = (clue, _) => clue.AnswerBy,
        ["线索编号"] = (clue, _) => clue.Number,
        ["对象"] = (clue, _) => clue.Target,
        ["统一社会信用代码"] = (_, source) => source?.CreditCode,
        ["区县代码"] = (clue, _) => clue.Division[..6],
        ["交办事项"] = (clue, _) => clue.Content,
        ["承办单位"] = (clue, _) => clue.HandlerName,
        ["办理状态"] = (clue, _) => clue.State.InChinese(),
        ["是否属实"] = (clue, _) =>
            clue.State switch
            {
                ClueState.Confirmed or ClueState.Filed or ClueState.Punished => true,
                ClueState.Unfounded => false,
                _ => null,
            },
        ["是否立案"] = (clue, _) => clue.State == ClueState.Filed,
        ["核查情况"] = (clue, _) => clue.Findings ?? clue.Opinion,
        ["检查反馈日期"] = (clue, _) => clue.FindingsAt is { } at ? BeijingTime.DayOf(at) : null,
        ["答复"] = (clue, _) => clue.Reply,
        ["答复日期"] = (clue, _) => clue.AnsweredOn,
    };

    public string Subject => "上级交办";
    public IEnumerable<string> Fields => Table.Keys;
    public IEnumerable<string> Days => ["答复日期"];

    public async IAsyncEnumerable<MatterFields> Read(DateOnly? since, IReadOnlyList<string>? only, [EnumeratorCancellation] CancellationToken ct)
    {
        var first = since ?? DateOnly.MinValue;
        var answered = db.Clues.AsNoTracking().Where(clue => clue.SourceCode == Clue.FromAbove && clue.SentNumber != null && clue.AnsweredOn >= first);
        answered = (only is null ? answered : answered.Where(clue => only.Contains(clue.Id))).OrderBy(clue => clue.AnsweredOn).ThenBy(clue => clue.Id);
        var enterprises = await sources.LoadEnterprises(
            await answered.Where(clue => clue.EnterpriseId != null).Select(clue => clue.EnterpriseId!).ToListAsync(ct),
            ct
        );
        await foreach (var clue in answered.AsAsyncEnumerable().WithCancellation(ct))
            yield return new(new(clue.Id, clue.Division, clue.Number, $"/clues/{clue.Id}", Permission.TriageClues, []), clue.Target, name =>
                Table[name](clue, enterprises.GetValueOrDefault(clue.EnterpriseId ?? ""))
            )
            {
                OuterDueAt = clue.AnswerBy is { } last ? BeijingTime.EndOf(last) : null,
            };
    }
}
