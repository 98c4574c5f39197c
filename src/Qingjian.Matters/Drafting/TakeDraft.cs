using Qingjian.Matters.Drafting.Checking;

namespace Qingjian.Matters.Drafting;

/// <summary>What a person does with a marked piece of a draft.</summary>
internal enum MarkChoice
{
    [Label("删去")]
    Strike,

    [Label("删去整句")]
    StrikeSentence,

    [Label("改正")]
    Correct,

    [Label("确认无误")]
    Confirm,
}

/// <summary>Gives the text of a draft once each of its marks has been decided, and records who decided what.</summary>
internal static class TakeDraft
{
    private const int MaxCorrectionLength = 500;

    internal sealed record Request(string Ticket, IReadOnlyList<Decision> Decisions);

    /// <param name="Piece">Position of a marked piece in the draft, from nought.</param>
    /// <param name="Text">The words that a correction puts in its place.</param>
    internal sealed record Decision(int Piece, MarkChoice Choice, string? Text = null);

    internal sealed record Taken(string Text);

    private sealed record Settled(string CallId, string Text, string Title, string? Decisions);

    /// <summary>An answer to a question of law belongs to no file, so only the audit log has it.</summary>
    public static async Task<Outcome<Taken>> TakeAnswer(Request request, DraftTickets tickets, MattersDb db, CancellationToken ct)
    {
        if (!ApplyDecisions(tickets.Open(request.Ticket, ""), request.Decisions).Try(out var settled, out var why))
            return why;
        await db.Commit(new AuditRecord("assistant.take-draft", "assistant-call", settled.CallId, settled.Title) { Reason = settled.Decisions }, ct);
        return new Taken(settled.Text);
    }

    /// <summary>Adds a line to the history of the case or complaint, where its reviewers see it. The entity's version is unchanged, so the open form stays
    /// valid.</summary>
    public static async Task<Outcome<Taken>> TakeForEntity<T>(
        string id,
        Request request,
        DraftTickets tickets,
        MattersDb db,
        Workflow<T> workflow,
        CancellationToken ct
    )
        where T : class, IStateful
    {
        if (await db.Set<T>().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } entity)
            return Refusal.NotFound;
        if (!ApplyDecisions(tickets.Open(request.Ticket, id), request.Decisions).Try(out var settled, out var why))
            return why;
        var work = workflow.BeginChange(entity, "take-draft", settled.Title, ct).WithReason(settled.Decisions);
        work.AddEvidenceDetail(new { settled.CallId });
        await workflow.Commit(entity, work);
        return new Taken(settled.Text);
    }

    private static Outcome<Settled> ApplyDecisions(DraftTickets.Content? draft, IReadOnlyList<Decision> decisions)
    {
        if (draft is null)
            return Refusal.Of("draft-expired", "该草稿已经失效，请让助手重新起草。");
        var marks = draft.Parts.Index().Where(each => each.Item.Marked).ToDictionary();
        if (
            decisions.Any(each => each is null || !marks.ContainsKey(each.Piece) || !Enum.IsDefined(each.Choice))
            || decisions.CountBy(each => each.Piece).Any(each => each.Value > 1)
        )
            return Refusal.Of("draft-decisions", "处理意见与草稿的标记不一致，请让助手重新起草。");
        var decided = decisions.ToDictionary(each => each.Piece);
        var struckSentences = decisions.Where(each => each.Choice == MarkChoice.StrikeSentence).Select(each => marks[each.Piece].Sentence).ToHashSet();
        var (texts, lines) = (draft.Parts.Select(part => struckSentences.Contains(part.Sentence) ? "" : part.Text).ToList(), new List<string>());
        foreach (var (at, mark) in marks)
        {
            if ((struckSentences.Contains(mark.Sentence) ? MarkChoice.StrikeSentence : decided.GetValueOrDefault(at)?.Choice) is not { } choice)
                return Refusal.Of("draft-marks-open", $"“{mark.Text}”未通过核对，尚未处理。请删去、改正，或核实后确认。");
            if (choice != MarkChoice.Confirm)
                texts[at] = choice == MarkChoice.Correct ? UserInput.Text(decided[at].Text) : "";
            if (choice == MarkChoice.Correct && (texts[at].Length is 0 or > MaxCorrectionLength || VisibleText.Clean(texts[at]) == mark.Text))
                return Refusal.Of("draft-correction", $"请填写“{mark.Text}”修改后的内容，不超过{MaxCorrectionLength}个字；如原文无误，请选择“确认无误”。");
            // The new words are not recorded here: they may name an informant, and the form that receives them masks him.
            lines.Add($"{choice.InChinese()}：{mark.Text}");
        }
        if (
            string.Join('\n', string.Concat(texts).Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            is not { Length: > 0 } text
        )
            return Refusal.Of("draft-empty", "草稿已经全部删去，没有可采用的文字。");
        return new Settled(
            draft.CallId,
            text,
            $"采用助手的草稿（{draft.Purpose}）",
            lines.Count == 0 ? null : $"{lines.Count}处未通过核对。{string.Join('；', lines)}"
        );
    }
}
