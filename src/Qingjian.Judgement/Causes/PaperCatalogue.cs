using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Causes;

/// <summary>The papers that one file of <c>law/documents</c> adds or changes.</summary>
internal sealed record PaperCatalogue(Rule Rule, IReadOnlyList<PaperKind> Papers)
{
    /// <summary>The kinds of paper on a day, each in its newest row in force. The oldest row of a paper also applies to earlier days.</summary>
    internal static IReadOnlyList<PaperKind> ListInForce(IEnumerable<PaperCatalogue> files, DateOnly day) =>
        [
            .. files
                .SelectMany(file => file.Papers.Select(paper => (From: file.Rule.InForceFrom, Holds: file.Rule.HoldsOn(day), Paper: paper)))
                .GroupBy(row => row.Paper.Code)
                .Select(rows => rows.Where(row => row.Holds).DefaultIfEmpty(rows.MinBy(row => row.From)).MaxBy(row => row.From).Paper),
        ];

    internal static PaperCatalogue Read(LawNode node, Rule rule)
    {
        var template = node.TextOr("number_template");
        return new(
            rule,
            [
                .. node.Items("documents")
                    .Select(item =>
                    {
                        var word = item.TextOr("number_word");
                        var itemTemplate = item.TextOr("number_template") ?? template;
                        if (word is not null && itemTemplate is null)
                            item.AddFault("number_template", "有number_word的文书须有文号格式，写在本条或文件头");
                        return new PaperKind(
                            item.Text("code"),
                            item.Text("name_zh"),
                            item.Flag("numbered", word is not null),
                            item.Flag("needs_service"),
                            [.. item.Texts("required_fields").Select(field => field.Split('(')[0])],
                            item.Text("source")
                        )
                        {
                            NumberWord = word,
                            Stamped = item.Flag("seal"),
                            NumberTemplate = itemTemplate ?? "",
                        };
                    }),
            ]
        );
    }
}
