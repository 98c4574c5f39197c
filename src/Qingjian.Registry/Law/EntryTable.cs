using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Law;

/// <summary>What the file of a source holds, as <c>law/source-entries</c> lists it.</summary>
/// <param name="Origins">Where entries come from.</param>
/// <param name="Sources">Kinds of source.</param>
/// <param name="Entries">Kinds of entry, in the order of the file.</param>
internal sealed record EntryTable(IReadOnlyList<EntryOrigin> Origins, IReadOnlyList<SourceKind> Sources, IReadOnlyList<EntryKind> Entries)
{
    public EntryKind? Find(string kind) => Entries.FirstOrDefault(each => each.Code == kind);

    /// <summary>Chinese name of a kind of source.</summary>
    public string SourceName(string code) => Sources.FirstOrDefault(each => each.Code == code)?.Name ?? code;

    /// <summary>Whether a kind of source can discharge, and so have a logger.</summary>
    public bool HasOutlets(string code) => Sources.All(each => each.Code != code || each.HasOutlets);

    public string OriginName(string code) => Origins.FirstOrDefault(each => each.Code == code)?.Name ?? code;

    /// <summary>Why a source has no entries of a kind; null when it may have them.</summary>
    /// <param name="kind">Kind of entry.</param>
    /// <param name="source">Kind of source.</param>
    public string? CheckKindApplies(EntryKind kind, string source) =>
        kind.For.Count == 0 || kind.For.Contains(source)
            ? null
            : $"{kind.Name}只属于{string.Join('、', kind.For.Select(SourceName))}，该单位登记为{SourceName(source)}；如登记有误，请先更改源的种类。";

    /// <summary>For the kinds that are renewed, strings "kind origin better": an entry from <c>origin</c> is ignored when there is one from
    /// <c>better</c>.</summary>
    public IReadOnlyList<string> Outranked =>
        [
            .. from kind in Entries
            where kind.Renew is not null
            from origin in Origins
            from better in Origins
            where kind.RankOf(better.Code) < kind.RankOf(origin.Code)
            select $"{kind.Code} {origin.Code} {better.Code}",
        ];
}

internal sealed record EntryOrigin(string Code, string Name);

/// <param name="HasIndustry">It belongs to a class of GB/T 4754.</param>
/// <param name="HasCreditCode">It must have a 统一社会信用代码, or say that it has none.</param>
internal sealed record SourceKind(string Code, string Name, bool HasIndustry, bool HasCreditCode)
{
    /// <summary>Whether sources of this kind may have outlets and loggers.</summary>
    public bool HasOutlets { get; init; } = true;

    /// <summary>The parts of the file that this kind of source has; empty for all.</summary>
    public IReadOnlyList<string> Groups { get; init; } = [];
}

/// <summary>A kind of entry: products, boilers, permits.</summary>
/// <param name="Code">Key in addresses and rows.</param>
/// <param name="Name">Chinese name.</param>
/// <param name="Group">The part of the file in which the entry appears.</param>
/// <param name="Fields">The fields of the entry's form.</param>
internal sealed record EntryKind(string Code, string Name, string Group, IReadOnlyList<EntryField> Fields)
{
    /// <summary>Space-separated codes of the fields that distinguish two entries of this kind.</summary>
    public string NamedBy { get; init; } = "name";

    /// <summary>Whether a source has at most one entry of this kind.</summary>
    public bool Single { get; init; }

    /// <summary>Where several origins have an entry on the same subject, the origin listed first here counts.</summary>
    public IReadOnlyList<string> Origins { get; init; } = ["bureau", "enterprise"];

    /// <summary>Kinds of source that have it; empty for all.</summary>
    public IReadOnlyList<string> For { get; init; } = [];

    public Renewal? Renew { get; init; }

    /// <summary>What an entry is called, from its answers.</summary>
    public string NameOf(IReadOnlyDictionary<string, string> answers) =>
        Single ? Name : string.Join(' ', NamedBy.Split(' ').Select(code => answers.GetValueOrDefault(code, "")).Where(text => text.Length > 0));

    /// <summary>Position of an origin in the order of precedence; origins that are not listed come last.</summary>
    public int RankOf(string origin) => Origins.ToList().IndexOf(origin) is >= 0 and var at ? at : int.MaxValue;

    /// <summary>What an edit changes, for the history: 姓名由甲改为乙、电话已更改. Empty when no answer changed.</summary>
    public string DescribeChanges(IReadOnlyDictionary<string, string> before, IReadOnlyDictionary<string, string> after)
    {
        const int max = 3;
        List<string> changeTexts =
        [
            .. from field in Fields
            let was = before.GetValueOrDefault(field.Code, "")
            let now = after.GetValueOrDefault(field.Code, "")
            where was != now
            select field.Type is EntryFieldType.Phone or EntryFieldType.Long ? $"{field.Name}已更改"
            : was.Length == 0 ? $"{field.Name}填写为{now}{field.Unit}"
            : now.Length == 0 ? $"清空{field.Name}{was}{field.Unit}"
            : $"{field.Name}由{was}改为{now}{field.Unit}",
        ];
        return string.Join('、', changeTexts.Take(max)) + (changeTexts.Count > max ? $"等{changeTexts.Count}项" : "");
    }

    /// <summary>Formats the answers as one line, without those that make up the entry's name.</summary>
    public string FormatAnswers(IReadOnlyDictionary<string, string> answers)
    {
        var nameCodes = NamedBy.Split(' ');
        return string.Join(
            '，',
            Fields
                .Where(field => (Single || !nameCodes.Contains(field.Code)) && answers.ContainsKey(field.Code))
                .Select(field => $"{field.Name}{answers[field.Code]}{field.Unit}")
        );
    }
}

/// <summary>The rule for an entry that expires and must be renewed some days beforehand.</summary>
/// <param name="Field">Field that holds the last day.</param>
/// <param name="Days">Calendar days before the last day by which the enterprise must have applied.</param>
/// <param name="Article">Article that says so.</param>
internal sealed record Renewal(string Field, int Days, string Article);

internal enum EntryFieldType
{
    Text,
    Long,
    Number,
    Day,
    Choice,
    Phone,
    Url,

    /// <summary>An environmental service body; a barred body cannot be entered.</summary>
    Agency,
}

/// <param name="Code">Key of the answer.</param>
/// <param name="Name">Chinese label.</param>
internal sealed record EntryField(string Code, string Name)
{
    public EntryFieldType Type { get; init; }
    public bool Required { get; init; }

    /// <summary>Unit of a number.</summary>
    public string? Unit { get; init; }
    public IReadOnlyList<string> Choices { get; init; } = [];

    /// <summary>The format of a code, as a regular expression that must match the whole value.</summary>
    public string? Pattern { get; init; }
    public string? Hint { get; init; }
    public string? Example { get; init; }

    /// <summary>Parses an answer into its stored form: a number without separators, a day as yyyy-MM-dd, a code in capitals; empty for no answer.</summary>
    public Outcome<string> Read(string? typed)
    {
        var text = Type == EntryFieldType.Long ? typed?.Trim() ?? "" : UserInput.TextOrEmpty(typed);
        if (text.Length == 0)
            return Required ? Refuse($"请填写{Name}。") : "";
        if (text.Length > (Type == EntryFieldType.Long ? 2000 : 200))
            return Refuse($"{Name}最多{(Type == EntryFieldType.Long ? 2000 : 200)}个字，现为{text.Length}个字。");
        if (Pattern is not null)
        {
            var code = CodeText.Normalise(text, out _, keepHyphens: Pattern.Contains('-', StringComparison.Ordinal));
            return Regex.IsMatch(code, $"^(?:{Pattern})$", RegexOptions.CultureInvariant, TimeSpan.FromSeconds(1))
                ? code
                : Refuse($"{Name}“{text}”不符合格式{(Example is null ? "" : $"，应像{Example}")}。");
        }
        return Type switch
        {
            EntryFieldType.Number => Amounts.Read(text, Unit ?? "").Try(out var number, out var why) ? number.ToString(CultureInfo.InvariantCulture) : why,
            EntryFieldType.Day => UserInput.ReadDay(text).Try(out var day, out var why) ? day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) : why,
            EntryFieldType.Phone => UserInput.ReadPhone(text).Try(out var phone, out var why) ? phone : why,
            EntryFieldType.Choice => UserInput.MatchChoice(text, Choices) is >= 0 and var at
                ? Choices[at]
                : Refuse($"{Name}“{text}”不在选项中，应为{string.Join('、', Choices)}之一。"),
            EntryFieldType.Url => ParseUrl(text),
            EntryFieldType.Long => text,
            _ => UserInput.Line(text),
        };
    }

    private Outcome<string> ParseUrl(string text) =>
        !Uri.TryCreate(text, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https" or "rtsp") || address.Host.Length == 0
            ? Refuse($"{Name}应为完整地址，以http://、https://或rtsp://开头。")
        : address.UserInfo.Length > 0
            ? Refuse($"{Name}不能带账号和密码：查看档案的人员均可见。请删除“@”及其前面的账号、密码；摄像机的账号由监控中心在“视频监控”中设置。")
        : text;

    private static Refusal Refuse(string message) => Refusal.Of("entry-field", message);
}
