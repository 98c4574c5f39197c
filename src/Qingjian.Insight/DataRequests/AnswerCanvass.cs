using Qingjian.Insight.Analysis;

namespace Qingjian.Insight.DataRequests;

/// <summary>填报: the area confirms what the program counted or says why its figure differs, and fills in the free columns. Until the canvass is closed the area
/// may answer again.</summary>
internal sealed class AnswerCanvass(InsightDb db, Prefill prefill) : EntityAction<CanvassReply, AnswerCanvass.Request>
{
    private const int MaxTextLength = 500;
    private const decimal MaxValue = 1_000_000_000_000;

    /// <param name="Cells">One for each column.</param>
    internal sealed record Request(long Version, IReadOnlyList<Cell> Cells) : IRequest;

    /// <param name="Text">As typed; empty for no answer.</param>
    internal sealed record Cell(string Text, string Reason = "");

    public override Task<Refusal?> Guard(CanvassReply entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.DivisionCode == entity.Division || (entity.Offices.Count == 0 && work.Caller.Is(entity.AskerId))
                ? null
                : Refusal.OfCaller("canvass-own", $"该行由{entity.Area}自行填报。")
        );

    public override async Task<Refusal?> Execute(CanvassReply entity, Request request, UnitOfWork work)
    {
        var canvass = await db.Set<Canvass>().AsNoTracking().FirstAsync(each => each.Id == entity.CanvassId, work.Cancellation);
        if (request.Cells.Count != canvass.Columns.Count || request.Cells.Any(cell => cell is null))
            return Refusal.Of("canvass-cells", "填报的内容与调度表的列不一致，请刷新后重填。");
        var counts = await prefill.CountColumns(canvass, entity.Division, work.Cancellation);
        var (cells, faults, corrections) = (new List<CanvassCell>(), new Dictionary<string, string[]>(), new List<string>());
        foreach (var (at, column) in canvass.Columns.Index())
            if (ParseCell(column, request.Cells[at], counts[at]).Try(out var cell, out var why))
            {
                cells.Add(cell);
                if (cell.Reason.Length > 0)
                    corrections.Add($"{column.Title}由{FormatValue(cell.Counted?.Value)}改为{FormatValue(cell.Value)}：{cell.Reason}");
            }
            else
                faults[$"cells.{at}"] = [why.Message];
        if (faults.Count > 0)
            return new Refusal("canvass-cell", $"有{faults.Count}列需要更正，请按各列的提示修改。", faults);
        entity.FirstAnsweredAt ??= work.Now;
        (entity.Cells, entity.AnsweredBy, entity.AnsweredAt, entity.StandsSince) = (cells, work.Caller.Name, work.Now, work.Now);
        var step = work.Caller.DivisionCode == entity.Division ? "填报" : "代为填报";
        work.AddHistory(corrections.Count > 0 ? $"{step}，更正{corrections.Count}项" : step)
            .WithReason(string.Join('；', corrections))
            .AddEvidenceDetail(cells);
        return null;
    }

    private static Outcome<CanvassCell> ParseCell(CanvassColumn column, Cell typed, CanvassCount? counted)
    {
        var (text, reason) = (UserInput.Text(typed.Text), UserInput.Line(typed.Reason));
        if (text.Length > MaxTextLength || reason.Length > MaxTextLength)
            return Refusal.Of("canvass-long", $"不超过{MaxTextLength}个字，请缩短。");
        if (column.Kind is CanvassKind.Text)
            return new CanvassCell(Value: null, text, "", Counted: null);
        decimal? value = null;
        if (text.Length > 0)
        {
            if (!UserInput.ReadNumber(text).Try(out var number, out _) || Math.Abs(number) >= MaxValue)
                return Refusal.Of("canvass-number", "请只填一个数字，不带单位；没有的填0，不掌握的留空。");
            value = number;
        }
        if (counted is null || value == counted.Value)
            return new CanvassCell(value, "", "", counted);
        return reason.Length > 0
            ? new CanvassCell(value, "", reason, counted)
            : Refusal.Of("canvass-reason", $"系统当前统计为{FormatValue(counted.Value)}。请据此确认，或填写更正的理由。");
    }

    private static string FormatValue(decimal? value) => value is { } known ? AnalysisWords.FormatNumber(known) : "空";
}
