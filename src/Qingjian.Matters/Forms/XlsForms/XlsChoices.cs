using static Qingjian.Matters.Forms.XlsForms.XlsSheet;

namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>One list of the choices sheet.</summary>
/// <param name="Options">For each choice, the name that conditions refer to and the answer that is stored.</param>
internal sealed record XlsChoices(IReadOnlyList<(string Name, string Answer)> Options)
{
    /// <summary>The prefix of list names in a downloaded checklist.</summary>
    public const string OwnListPrefix = "list_";

    /// <summary>All lists of a sheet by name.</summary>
    public static Dictionary<string, XlsChoices> Read(IEnumerable<XlsRow> rows)
    {
        var lists = rows.ToLookup(row => UserInput.ToHalfWidth(row.Text("list_name")));
        foreach (var row in lists[""].Where(row => (row.TextOrNull("name") ?? row.TextOrNull("label")) is not null))
            row.Remark("list_name", "未填写所属列表，该选项未导入。");
        return lists.Where(list => list.Key.Length > 0).ToDictionary(list => list.Key, ReadList);
    }

    /// <summary>Converts the list to the answers yes, no and na; null if its choices do not mean 是, 否 and optionally 不适用.</summary>
    public XlsChoices? AsYesOrNo(string list)
    {
        if (list.StartsWith(OwnListPrefix, StringComparison.Ordinal) && Options is [("c1", _), ..])
            return null;
        // The label takes precedence over the name: the names 1 and 0 may stand for 是 and 否.
        var yesNoNames = Options.Select(option => ToYesNoName(option.Answer) ?? ToYesNoName(option.Name)).ToList();
        return yesNoNames.Contains(null) || !yesNoNames.Contains("yes") || !yesNoNames.Contains("no") || yesNoNames.Distinct().Count() < yesNoNames.Count
            ? null
            : new([.. Options.Select((option, at) => (option.Name, yesNoNames[at]!))]);
    }

    public string? FindAnswer(string name) =>
        Options.Where(option => option.Name == UserInput.ToHalfWidth(name)).Select(option => option.Answer).FirstOrDefault();

    private static XlsChoices ReadList(IEnumerable<XlsRow> rows)
    {
        var (options, labels) = (new List<(string Name, string Answer)>(), new HashSet<string>());
        foreach (var row in rows)
        {
            var (name, label) = (
                UserInput.ToHalfWidth(row.TextOrNull("name") ?? row.Text("label")),
                UserInput.Line(row.TextOrNull("label") ?? row.Text("name"))
            );
            if (label.Length == 0 || options.Contains((name, label)))
                continue;
            if (!labels.Add(label))
            {
                label = $"{label}（{name}）";
                row.Remark("label", $"同一列表中有同样的文字，该选项改称“{label}”。");
            }
            options.Add((name, label));
        }
        return new(options);
    }

    private static string? ToYesNoName(string text) =>
        XlsWords
            .YesNoNa.Where(each => each.Word == text || each.Name == NormaliseKeyword(text).Replace("/", "", StringComparison.Ordinal))
            .Select(each => each.Name)
            .FirstOrDefault();
}
