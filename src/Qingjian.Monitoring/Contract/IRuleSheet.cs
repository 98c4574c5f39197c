using System.Text.Json.Nodes;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Contract;

/// <summary>A kind of law file that a bureau uploads as a sheet. The module that reads the file says what its rows mean; header, versions, the draft and the
/// second person are the same for all kinds. Register with <c>AddRuleSheet</c>.</summary>
public interface IRuleSheet
{
    /// <summary>The id of a rule of which a bureau has only one.</summary>
    const string OnlyId = "own";

    /// <summary>The kind of sheet and its names.</summary>
    RuleSheetKind Kind { get; }

    /// <summary>The columns that follow those of the head.</summary>
    IReadOnlyList<TemplateColumn> Columns { get; }

    /// <summary>The id of the rule that has this document number. A sheet may hold one version of each rule.</summary>
    string IdOf(string document) => OnlyId;

    /// <summary>Begins a rule at its first row.</summary>
    /// <param name="id">As <see cref="IdOf"/> gave it.</param>
    /// <param name="from">Its first day in force.</param>
    /// <param name="first">The row, for the columns that speak of the whole rule.</param>
    IRuleRows Begin(string id, DateOnly from, Cells first);
}

/// <summary>The rows of one rule as they are read.</summary>
public interface IRuleRows
{
    /// <summary>Reads a row; what is wrong becomes a fault of its cell.</summary>
    void Add(Cells cells, ImportRow row);

    /// <summary>The fields of the law file below its head. Asked only when no row had a fault.</summary>
    JsonObject Body();
}

/// <summary>Names of a kind of sheet.</summary>
/// <param name="Key">Key of the import, e.g. <c>emission-standard</c>.</param>
/// <param name="Name">Chinese name.</param>
/// <param name="Law">Kind of law file, e.g. <c>limits</c>.</param>
/// <param name="TitleColumn">Heading of the rule's title, e.g. 标准名称.</param>
/// <param name="DocumentColumn">Heading of its number, e.g. 标准号.</param>
public sealed record RuleSheetKind(string Key, string Name, string Law, string TitleColumn, string DocumentColumn = "文号");
