using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>Holds the people whom a transfer names against the file (拘留办法 art 9).</summary>
internal static partial class DetainedPersons
{
    public const string ProofLabel = "证明责任人员身份或者该情节的材料",
        ProofHint = "所列人员不是法定代表人、现场负责人、被询问人或已立案的责任人员时，须上传";

    public static readonly Rule<(CaseWork Work, string Persons, IReadOnlyList<string>? FileIds)> AreOnFile = new(
        "person-unproven",
        "所列责任人员在案卷中有记载，或附有证明其职务和行为的材料",
        $"{TransferLaw.DetentionMeasures}第九条",
        async it =>
            it.FileIds is null or [] && await FindUnknown(it.Work, it.Persons) is { } unknown
                ? $"案卷中没有“{unknown}”的记载。只有直接负责的主管人员和直接实施的人员才能移送，请核对姓名，或上传证明其职务和行为的材料。"
                : null
    )
    {
        Field = "fileIds",
    };

    [GeneratedRegex("[（(][^）)]*[）)]")]
    private static partial Regex RemarkPattern { get; }

    private static async Task<string?> FindUnknown(CaseWork work, string persons)
    {
        var file = await PersonsOfCase.Load(work.Db, work.Case, new(work.Case, Part: null, work.Caller, work.Now, work.Cancellation));
        var names = file.Mentions.Select(mention => mention.Person).Concat(work.Case.Linked.Select(person => person.Name)).ToList();
        return RemarkPattern
            .Replace(persons, "")
            .Split(['、', '；', ';', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .FirstOrDefault(entry => !names.Exists(name => name.Length > 0 && entry.Contains(name, StringComparison.Ordinal)));
    }
}
