namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>What the legal desk chose for a Word form. Lines are the paragraphs of <see cref="FormLine.ListAll"/>, counted from 0.</summary>
/// <param name="RestAfter">The line for <see cref="RestPlace.AfterLine"/>.</param>
internal sealed record FormSetup(IReadOnlyList<FormBlank> Blanks, IReadOnlyList<LineChoice> Lines, RestPlace Rest, int? RestAfter)
{
    private const int MaxBlanks = 1000,
        MaxText = 500;

    /// <summary>Why it does not fit a form with these lines and fields; null if it does.</summary>
    public Refusal? Check(IReadOnlyList<FormLine> lines, IReadOnlyCollection<string> fields)
    {
        if (Blanks is not { Count: <= MaxBlanks } || Lines is null || Blanks.Any(blank => blank?.Text?.Length > MaxText))
            return Refusal.Of("template-setup", $"一份模板最多有{MaxBlanks}个填空项，每处固定文字不超过{MaxText}个字。");
        if (!Blanks.All(Fits) || Lines.Any(each => each is null || !HasLine(each.Line)) || Lines.DistinctBy(each => each.Line).Count() < Lines.Count)
            return Refusal.Of("template-setup", "设置与模板的文字不一致，请刷新后重新设置。");
        var ordered = Blanks.OrderBy(blank => (blank.Line, blank.Start)).ToList();
        if (
            ordered
                .Zip(ordered.Skip(1))
                .Any(pair => pair.First.Line == pair.Second.Line && pair.First.Start + Math.Max(pair.First.Length, 1) > pair.Second.Start)
        )
            return Refusal.Of("template-setup", "两个填空项不能重叠，请重新选择文字。");
        if (Rest == RestPlace.AfterLine ? !IsInText(RestAfter ?? -1) : Rest is not (RestPlace.Beside or RestPlace.Nowhere))
            return Refusal.Of("template-setup", "请选择正文的一段，其余内容印在它之后。");
        if (Lines.Any(each => each.Adds is not null && !IsInText(each.Line)))
            return Refusal.Of("template-setup", "页眉、页脚和文本框中不能加印内容，请选择正文的一段。");
        if (Lines.Any(each => FormLists.IsColumn(each.Adds)) || Blanks.Any(blank => FormLists.IsColumn(blank.Field) && !IsWholeCell(blank)))
            return Refusal.Of("template-setup", "以“各行”开头的内容是清单的一列，请指定给表格中的空单元格。");
        var named = Blanks.Select(blank => blank.Field).Concat(Lines.SelectMany(each => new[] { each.Adds, each.OnlyWith })).OfType<string>();
        return named.Except(fields).FirstOrDefault() is { } unknown ? Refusal.Of("template-setup", $"该文书没有“{unknown}”这项内容，请重新选择。") : null;

        bool HasLine(int line) => line >= 0 && line < lines.Count;
        bool IsInText(int line) => HasLine(line) && !lines[line].IsAside;
        bool IsWholeCell(FormBlank blank) => lines[blank.Line] is { IsAside: false, Cell: not null } line && blank.Length >= line.Text.Trim().Length;
        bool Fits(FormBlank? blank) =>
            blank is { Start: >= 0, Length: >= 0, Tail: >= 0 }
            && HasLine(blank.Line)
            && blank.Tail < lines.Count - blank.Line
            && blank.Length <= lines[blank.Line].Text.Length - blank.Start;
    }
}

/// <summary>A place in a line of the form. With neither field nor text it stays as it is, for handwriting.</summary>
/// <param name="Tail">The number of ruled lines below that only continue it. They go when it is filled.</param>
/// <param name="Field">For a check box: it is ticked where the field's value begins with the words beside it.</param>
/// <param name="Text">Fixed text.</param>
internal sealed record FormBlank(int Line, int Start, int Length, int Tail = 0, string? Field = null, string? Text = null);

/// <param name="Omitted">The line is never printed, as advice on how to fill in the form.</param>
/// <param name="OnlyWith">It is printed only where this field has a value.</param>
/// <param name="Adds">A field that is printed below it.</param>
internal sealed record LineChoice(int Line, bool Omitted = false, string? OnlyWith = null, string? Adds = null);

/// <summary>Where a paper prints what the form has no place for.</summary>
internal enum RestPlace
{
    /// <summary>Beside the words that it stands beside in the built-in text.</summary>
    Beside,

    /// <summary>All of it after one line.</summary>
    AfterLine,

    /// <summary>The paper is refused.</summary>
    Nowhere,
}
