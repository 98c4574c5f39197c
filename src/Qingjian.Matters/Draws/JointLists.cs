using Qingjian.Evidence.Draws;

namespace Qingjian.Matters.Draws;

/// <summary>部门联合抽查: the enterprises that other departments supervise too form a class of their own, and each department brings its inspectors.</summary>
/// <param name="Lists">The lists with that class.</param>
/// <param name="Inspectors">Those of the other departments.</param>
internal sealed partial record JointLists(Candidates.Lists Lists, IReadOnlyList<NumberedInspector> Inspectors)
{
    /// <summary>Code of the class.</summary>
    public const string ClassCode = "joint";

    public IReadOnlyList<string> Departments => [.. Inspectors.Select(each => each.Department!).Distinct()];

    public IReadOnlyList<DrawPartner> Partners =>
        [
            .. Inspectors
                .GroupBy(each => each.Department)
                .Select((departmentPeople, at) => new DrawPartner($"{at + 1:00}", ClassCode, [.. departmentPeople.Select(each => each.Number)])),
        ];

    /// <summary>A pure function that turns the pasted text into the lists, or into a refusal. With nothing pasted the lists stay as they are.</summary>
    /// <param name="lists">The bureau's own lists.</param>
    /// <param name="firms">Every enterprise of the area.</param>
    /// <param name="objects">A name or a credit code in each line.</param>
    /// <param name="inspectors">Department and name in each line.</param>
    /// <param name="chosen">Departments and inspectors that were chosen instead.</param>
    /// <param name="team">Inspectors that each department needs at least.</param>
    public static Outcome<JointLists> Read(
        Candidates.Lists lists,
        IReadOnlyList<SourceEnterprise> firms,
        string? objects,
        string? inspectors,
        IReadOnlyList<JointPartner> chosen,
        int team
    )
    {
        var (objectRows, people) = (ParseRows(objects, "名称"), ParseRows(PaddedName().Replace(inspectors ?? "", "$1$2").Replace('、', ' '), "姓名"));
        people.AddRange(chosen.SelectMany(partner => partner.Inspectors, (partner, name) => new[] { partner.Department, name }));
        if (objectRows.Count == 0 && people.Count == 0)
            return new JointLists(lists, []);
        if (objectRows.Count == 0 || people.Count == 0)
            return Refusal.OfField(
                "joint-half",
                objectRows.Count == 0 ? "jointObjects" : "jointInspectors",
                "联合抽查须同时填写对象和其他部门的检查人员，请补齐，或都清空。"
            );
        if (people.Find(row => row.Length < 2) is [var alone])
            return Refusal.OfField("joint-inspectors", "jointInspectors", $"“{alone}”一行须填写部门和姓名两项。");
        people = [.. people.DistinctBy(row => (row[0], row[1]))];
        if (people.CountBy(row => row[0]).FirstOrDefault(each => each.Value < team).Key is { } shortDepartment)
            return Refusal.OfField("joint-inspectors", "jointInspectors", $"{shortDepartment}的检查人员不足{team}名，请补齐。");

        var firmsByName = firms
            .SelectMany(
                firm => new[] { firm.Name, firm.PartyName, firm.CreditCode, firm.PermitNo }.OfType<string>().Distinct(),
                (firm, name) => (Key: UserInput.NameKey(name), firm)
            )
            .ToLookup(each => each.Key, each => each.firm);
        var ids = objectRows.ConvertAll(row => (Row: row, Ids: MatchFirms(row, firmsByName)));
        if (ids.FindAll(each => each.Ids.Count == 0) is [_, ..] unmatched)
            return Refusal.OfField(
                "joint-objects",
                "jointObjects",
                $"{unmatched.Count}家不在本辖区的档案中，请核对名称或先建档：{string.Join("、", unmatched.Take(5).Select(each => string.Join(' ', each.Row)))}。"
            );
        // Whoever is exempt from visits stays in the class that is checked off-site.
        var joint = ids.SelectMany(each => each.Ids).ToHashSet();
        List<DrawObject> all = [.. lists.Objects.Select(each => joint.Contains(each.Id) && each.Class != "listed" ? each with { Class = ClassCode } : each)];
        var countByClass = all.CountBy(each => each.Class).ToDictionary();
        List<Quota> quotas =
        [
            .. lists.Quotas.Select(quota =>
                quota with
                {
                    Objects = countByClass.GetValueOrDefault(quota.Code),
                    Least = Math.Min(quota.Least, countByClass.GetValueOrDefault(quota.Code)),
                }
            ),
            new(ClassCode, "部门联合抽查对象", countByClass.GetValueOrDefault(ClassCode), 1, 1),
        ];
        return countByClass.ContainsKey(ClassCode)
            ? new JointLists(
                lists with
                {
                    Objects = all,
                    Quotas = quotas,
                },
                [.. people.Select((row, at) => new NumberedInspector($"P{at + 1:000}", $"P{at + 1:000}", row[1]) { Department = row[0] })]
            )
            : Refusal.OfField("joint-objects", "jointObjects", "这些企业都不在本次可抽的名单中（停产、本年度已抽中或免于现场检查），请重新选择。");
    }

    // A line that names only the company means all of its plants.
    private static List<string> MatchFirms(string[] row, ILookup<string, SourceEnterprise> firmsByName) =>
        [
            .. row.SelectMany(cell => firmsByName[UserInput.NameKey(cell)])
                .DistinctBy(firm => firm.Id)
                .GroupBy(firm => firm.CreditCode ?? firm.Id, (_, plants) => plants.ToList())
                .SelectMany(plants =>
                    row.Select(cell => Plants.Pick(plants, cell, cell).Try(out var one, out var _) ? one : null).FirstOrDefault(one => one is not null)
                        is { } plant
                        ? [plant]
                        : plants
                )
                .Select(firm => firm.Id),
        ];

    // Lists pad a name of two characters to the width of three: 王　伟.
    [GeneratedRegex(@"(?<!\p{Lo})(\p{Lo})[ \u3000]+(\p{Lo})(?!\p{Lo})")]
    private static partial Regex PaddedName();

    // Skips the header row and the running numbers, which are often copied with a table.
    private static List<string[]> ParseRows(string? pasted, string head) =>
        [
            .. (pasted ?? "")
                .Split('\n')
                .Select(line =>
                    line.Split(['\t', ',', '，', ';', '；', ' ', '　'])
                        .Select(UserInput.Text)
                        .Where(cell => cell.Length > 0)
                        .SkipWhile(cell => cell.Length < 6 && cell.All(char.IsDigit))
                        .ToArray()
                )
                .Where(row => row.Length > 0)
                .Where((row, at) => at > 0 || !row.Any(cell => cell.EndsWith(head, StringComparison.Ordinal))),
        ];
}
