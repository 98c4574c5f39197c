using System.Globalization;
using System.Runtime.CompilerServices;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Exceedance;

/// <summary>Collects the lines, rulings and rules of one judgement while it is made. With the working turned off the decision is the same but nothing is
/// written, so that years of data can be judged again in minutes.</summary>
internal sealed class Worksheet(DayRules rules, bool writesWorking)
{
    private readonly List<string> lines = [];
    private readonly List<string> rulings = [];
    private readonly List<RuleCitation> citations = writesWorking ? [RuleCitation.Of(rules.Validity.Rule)] : [];

    internal IReadOnlyList<string> Lines => lines;
    internal IReadOnlyList<string> Rulings => rulings;

    /// <summary>Whether the working is written down.</summary>
    internal bool Words => writesWorking;

    internal void AddLine(string line)
    {
        if (writesWorking)
            lines.Add(line);
    }

    /// <summary>Adds an interpolated line, which is formatted only if the working is written.</summary>
    internal void AddLine([InterpolatedStringHandlerArgument("")] ref LineHandler line)
    {
        if (writesWorking)
            lines.Add(line.ToStringAndClear());
    }

    /// <summary>The formatted text, or an empty string if the working is not written.</summary>
    internal string FormatLine([InterpolatedStringHandlerArgument("")] ref LineHandler text) => writesWorking ? text.ToStringAndClear() : "";

    /// <summary>Formats an interpolated string in the invariant culture, or skips formatting if the working is not written.</summary>
    [InterpolatedStringHandler]
    internal ref struct LineHandler
    {
        private DefaultInterpolatedStringHandler handler;

        public LineHandler(int literal, int formatted, Worksheet sheet, out bool wanted)
        {
            wanted = sheet.Words;
            handler = wanted ? new(literal, formatted, CultureInfo.InvariantCulture) : default;
        }

        public void AppendLiteral(string value) => handler.AppendLiteral(value);

        public void AppendFormatted<T>(T value) => handler.AppendFormatted(value);

        public void AppendFormatted<T>(T value, string? format) => handler.AppendFormatted(value, format);

        internal string ToStringAndClear() => handler.ToStringAndClear();
    }

    /// <summary>Records that a ruling was used, and returns its setting.</summary>
    internal string UseRuling(string ruling)
    {
        if (writesWorking && !rulings.Contains(ruling))
            rulings.Add(ruling);
        return rules.Rulings.Setting(ruling);
    }

    internal void Cite(Limit? limit) => Cite(limit?.Citation);

    internal void Cite(RuleCitation? citation)
    {
        if (writesWorking && citation is not null && !citations.Contains(citation))
            citations.Add(citation);
    }

    // Rulings are settings of the installation and are named one by one; the trust shown is that of the law used.
    internal Trust WeakestTrust() => citations.Max(citation => citation.Trust);

    internal IReadOnlyList<RuleCitation> Citations() => rulings.Count == 0 ? citations : [.. citations, RuleCitation.Of(rules.Rulings.Rule)];

    internal void AddRulingLines()
    {
        if (!writesWorking)
            return;
        foreach (var code in rulings)
            if (rules.Rulings.Find(code) is { } ruling)
                lines.Add($"适用处理规则{ruling.Code}（{ruling.Question}）：{ruling.Answer}");
    }
}
