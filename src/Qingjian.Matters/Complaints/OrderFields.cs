namespace Qingjian.Matters.Complaints;

/// <summary>What a label of a hotline's order stands for.</summary>
internal enum OrderPart
{
    Unknown,
    Number,
    Handed,
    Called,
    Due,
    Name,
    Phone,
    Home,
    County,
    Place,

    /// <summary>An address that does not say whose it is.</summary>
    Address,
    Class,
    Title,
    Story,

    /// <summary>What the caller wants, or whom he complains of. After the story, it counts as part of the story.</summary>
    Addition,
    Channel,
    Unread,
}

/// <param name="Label">Empty for a text without one.</param>
/// <param name="Inline">The field continues on the line of the previous field, after a comma or the like.</param>
internal sealed record OrderField(string Label, string Value, bool Inline = false)
{
    public OrderPart Part { get; } = OrderFields.PartOf(Label);
}

/// <summary>Cuts a pasted order into labels and values. Any label ends the field before it, whether it is known or not.</summary>
internal static partial class OrderFields
{
    private const string CallerWords =
            "(?:(?:来电|来话|诉求|反映|投诉|举报|信访|求助|来信|来访|写信|留言|报料|报案|联系|提交)[人者]|(?:来电|诉求)?(?:市民|群众)|服务对象|客户|用户|网民|网友)",
        TimeWords = "(?:时间|日期)";

    // The first pattern that matches decides.
    private static readonly (OrderPart Part, Regex Label)[] Parts =
    [
        .. new (OrderPart Part, string Label)[]
        {
            (OrderPart.Addition, "(?:被(?:投诉|举报|反映|诉)|涉事|涉及|该[厂店]|企业|商家)(?!.*(?:地址|地点|区域)).*|(?:投诉|举报|反映)(?:对象|单位)(?:名称)?"),
            (OrderPart.Addition, $"(?:诉求|来电)(?:目标|目的)|(?:{CallerWords}|主要|具体|其他)(?:诉求|要求)|诉求|要求|希望|建议|补充(?:内容|说明)?"),
            (OrderPart.Number, "(?:工单|受理|诉求|事项|事件|案件)?(?:编号|流水号)|(?:工|受理)?单号"),
            (OrderPart.Handed, $"(?:派单|派发|交办|转办|转派|接收|收到){TimeWords}"),
            (OrderPart.Called, $"(?:来电|受理|诉求|登记|反映|投诉|举报){TimeWords}"),
            (OrderPart.Due, $"(?:办理|办结|回复|答复|处理|反馈)(?:期限|时限|截止{TimeWords})|(?:截止|到期|要求完成|要求办结|限办){TimeWords}"),
            (OrderPart.Name, $"{CallerWords}(?:姓名|名称|称呼|信息)?|姓名"),
            (OrderPart.Phone, $"{CallerWords}?(?:联系|来电|回复|回访|主叫)?(?:电话|手机|号码)(?:号码?)?|{CallerWords}?联系方式"),
            (
                OrderPart.Home,
                $".*(?:住址|住所|居住地|常住地|户籍地?)|(?:{CallerWords}|家庭|居住|联系|通[讯信]|常住|户籍|现住).*(?:地址|所在.*|区域|区县|小区|社区)"
            ),
            (OrderPart.County, "(?:所属|所在|事发)(?:区县|县区|区域)|区县"),
            (OrderPart.Place, "(?:事发|问题|事件|发生|污染|涉事|被投诉|被举报|企业)(?:详细)?(?:地点|地址|点位|位置|地)|地点"),
            (OrderPart.Address, "(?:详细|具体)?地址"),
            (OrderPart.Class, "(?:问题|事项|内容|诉求)分类|问题类[别型]|污染类型"),
            (OrderPart.Title, "(?:工单|诉求)?(?:标题|主题)"),
            (OrderPart.Story, "(?:诉求|工单|反映|投诉|举报|来电|主要|问题|事件|事项|留言|信访|受理|具体)(?:内容|描述|详情)|内容(?:描述|详情)?|反映问题|事由"),
            (OrderPart.Channel, "(?:工单|诉求|信息)?来源|(?:来源|受理)?渠道"),
            (
                OrderPart.Unread,
                $"{CallerWords}?(?:身份证号?码?|证件.*|性别|年龄|邮箱)|是否.+|紧急程度|(?:工单|诉求|业务)(?:类型|状态)|(?:承办|主办|协办|派单)(?:单位|部门|人)|"
                    + "(?:派单|交办|转办|办理|处理)(?:意见|要求)|受理[人员]|话务员|[坐座]席.*|备注"
            ),
        }.Select(each => (each.Part, new Regex($"^(?:{each.Label})$", RegexOptions.CultureInvariant))),
    ];

    public static OrderPart PartOf(string label) => Array.Find(Parts, each => each.Label.IsMatch(label)).Part;

    /// <summary>The fields in their order, those without a value too. What stands before the first label is a field without a label.</summary>
    public static List<OrderField> Parse(string pasted)
    {
        var text = OtherLabel().Replace(pasted.ReplaceLineEndings("\n").Replace('｜', '|'), "${label}：");
        return ParseTable(text) ?? ParseLabelled(text);
    }

    // A line of headings above one of values, once or several times. Where the two do not fit, no value gets a label.
    private static List<OrderField>? ParseTable(string text)
    {
        var lines = text.Split('\n').Where(line => line.Trim(' ', '\t', '|', '-', ':').Length > 0).ToList();
        var heads = lines.Index().Select(line => (At: line.Index, Row: ReadHeadings(line.Item))).Where(line => line.Row is not null).ToList();
        if (heads.Count == 0)
            return ParseColumn(lines);
        var fields = ParseLabelled(string.Join('\n', lines.Take(heads[0].At)));
        foreach (var (place, (at, row)) in heads.Index())
        {
            var (labels, separator) = row!.Value;
            var below = lines[(at + 1)..(place + 1 < heads.Count ? heads[place + 1].At : lines.Count)];
            var rows = below.ConvertAll(line => CellsOf(line, separator));
            // A cell may hold line breaks, and a tab at the end may be lost.
            if (!rows.TrueForAll(cells => cells.Count == labels.Count))
                rows = [CellsOf(string.Join('\n', below), separator)];
            foreach (var cells in rows)
                fields.AddRange(
                    cells.Count == labels.Count || (separator == '\t' && cells.Count > labels.Count && cells.Skip(labels.Count).All(cell => cell.Length == 0))
                        ? labels.Zip(cells, (label, cell) => new OrderField(label, cell))
                        : cells.Select(cell => new OrderField("", cell))
                );
        }
        return fields;
    }

    // Some pages give a table cell by cell: all headings, then all values.
    private static List<OrderField>? ParseColumn(List<string> lines)
    {
        var (first, half) = (lines.Count % 2, lines.Count / 2);
        List<string> labels = [.. lines.Skip(first).Take(half).Select(StripDecoration)];
        return half > 2 && AreHeadings(labels) && labels.Zip(labels.Skip(1)).Count(pair => IsKnown(pair.First) && IsKnown(pair.Second)) > 1
            ? [.. labels.Zip(lines.Skip(first + half), (label, line) => new OrderField(label, line.Trim()))]
            : null;
    }

    private static (List<string> Labels, char Gap)? ReadHeadings(string line)
    {
        var separator = "\t|,， ".FirstOrDefault(line.Trim().Replace('　', ' ').Contains);
        var labels = separator == 0 ? [] : CellsOf(line, separator).ConvertAll(StripDecoration);
        // In 来电人, 张三, 性别, 男 no two labels are neighbours.
        return AreHeadings(labels) && labels.Zip(labels.Skip(1)).Any(pair => IsKnown(pair.First) && LooksLikeLabel(pair.Second)) ? (labels, separator) : null;
    }

    private static bool AreHeadings(List<string> labels) =>
        labels.TrueForAll(label => label.Length == 0 || SingleWord().IsMatch(label))
        && labels.Count(LooksLikeLabel) * 3 >= labels.Count(label => label.Length > 0) * 2;

    private static List<string> CellsOf(string line, char separator)
    {
        if (separator == ' ')
            return [.. CellSpace().Split(line.Trim())];
        var (cells, from, quoted) = (new List<string>(), 0, false);
        line = separator == '|' ? line.Trim().Trim('|') : line;
        for (var at = 0; at <= line.Length; at++)
            if (at == line.Length || (line[at] == separator && !quoted))
            {
                cells.Add(line[from..at].Trim() is var cell && cell is ['"', .. var inner, '"'] ? inner.Replace("\"\"", "\"", StringComparison.Ordinal) : cell);
                from = at + 1;
            }
            else if (line[at] == '"' && line[from] == '"')
                quoted = !quoted;
        return cells;
    }

    private static List<OrderField> ParseLabelled(string text)
    {
        var fields = new List<OrderField>();
        var (currentField, from, ownLine) = (new OrderField("", ""), 0, false);
        foreach (Match mark in LabelMark().Matches(text))
        {
            var (label, start) = (StripDecoration(mark.Groups["label"].Value), mark.Index);
            var before = text.AsSpan(0, start).TrimEnd(" 　");
            var (beginsLine, inStory) = (
                before is [] or [.., '\n'],
                currentField.Part is OrderPart.Story or OrderPart.Addition || currentField.Label.Length == 0
            );
            var isValue = currentField.Label.Length > 0 && text.AsSpan(from, start - from).IsWhiteSpace();
            if (!mark.Groups["sure"].Success)
            {
                // Without a colon only its place and its words tell a label from a value.
                if (
                    isValue
                        ? !IsKnown(label) || label is "市民" or "群众"
                        : !LooksLikeLabel(label) && !(currentField.Label.Length > 0 && mark.Value.EndsWith('\t'))
                )
                    continue;
            }
            else if (!IsKnown(label))
            {
                // A value may run straight into the next label, with no separator.
                if (
                    !beginsLine
                    && mark.Groups["run"].Success
                    && Enumerable.Range(1, Math.Max(0, label.Length - 3)).FirstOrDefault(at => IsKnown(label[at..])) is > 0 and var cut
                )
                    (label, start) = (label[cut..], mark.Groups["label"].Index + cut);
                else if ((isValue && !beginsLine && !before.EndsWith('\t') && start == from) || ReportingVerb().IsMatch(label) || label.Length > LongestLabel)
                    continue;
            }
            var inline = !beginsLine && !char.IsWhiteSpace(text[start - 1]) && !mark.Groups["bracket"].Success;
            // In an order with a line for each field, a story may name a place or a time in this way.
            if (inline && inStory && (PartOf(label) == OrderPart.Addition || (ownLine && label is "地点" or "时间" or "内容" or "来源" or "编号")))
                continue;
            fields.Add(currentField with { Value = text[from..start].Trim() });
            (currentField, from, ownLine) = (new(label, "", inline), mark.Index + mark.Length, beginsLine);
        }
        fields.Add(currentField with { Value = text[from..].Trim() });
        return fields;
    }

    private const int LongestLabel = 12;

    private static bool IsKnown(string label) => PartOf(label) != OrderPart.Unknown;

    private static bool LooksLikeLabel(string label) => IsKnown(label) || LabelEnd().IsMatch(label);

    private static string StripDecoration(string label) => Decoration().Replace(label, "");

    // 来电人=张三, "来电人":"张三", and the caller's labels behind a comma and before a blank.
    [GeneratedRegex(
        $@"(?<=^|[\s,，;；&|{{])(?:(?<label>\p{{Lo}}{{2,12}})=|""(?<label>\p{{Lo}}{{2,12}})"":)"
            + $@"|(?<=[,，;；。|])(?<label>{CallerWords}(?:姓名|地址|住址|电话)|服务对象|来电人|姓名|\p{{Lo}}{{0,2}}住址)(?=[ 　]+[^\s:：])"
    )]
    private static partial Regex OtherLabel();

    // A label stands in brackets, before a colon, or alone between blanks.
    [GeneratedRegex(
        @"(?<sure>(?<bracket>[【\[])(?<label>\p{Lo}{2,12})[】\]][:：]?"
            + @"|(?:(?<=^|\s)(?:\*|[0-9一二三四五六七八九十]{1,2}[.、．])[ 　]*)?"
            + @"(?:(?<=^|\n)(?<label>\p{Lo}(?:[ 　]+\p{Lo}){1,3}|(?!http)[\p{L}/]{0,10}[A-Za-z/][\p{L}/]{0,10})"
            + @"|(?<!\p{Lo})(?<run>(?<label>\p{Lo}{2,200}))[0-9]?(?:[(（]\p{Lo}{1,8}[)）])?)[ 　]*[:：])"
            + @"|(?<=^|\s)\*?(?<label>\p{Lo}{2,12})(?:[ 　]*\t|(?=\s|$))",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex LabelMark();

    [GeneratedRegex(@"[\s*:：]|[(（][^()（）]*[)）]|(?<=\p{Lo})[0-9]$")]
    private static partial Regex Decoration();

    [GeneratedRegex(@"^\p{Lo}{2,12}$")]
    private static partial Regex SingleWord();

    [GeneratedRegex(
        @"^\p{Lo}{0,6}(?:姓名|名称|称呼|对象|[人者员]|电话|号码?|方式|地址|时间|日期|期限|时限|类[型别]|级别|状态|部门|单位|意见|内容|描述|信息|结果)$"
    )]
    private static partial Regex LabelEnd();

    // 市民来电反映： opens a story.
    [GeneratedRegex("(?:反映|反应|(?<![名昵简])称|表示|说|如下|[一二三四五]是|投诉|举报|发现|在于|包括|例如|问题[是有]?)$")]
    private static partial Regex ReportingVerb();

    // White space, except between a day and its time.
    [GeneratedRegex(@"\s+(?![0-9]{1,2}:[0-9]{2})")]
    private static partial Regex CellSpace();
}
