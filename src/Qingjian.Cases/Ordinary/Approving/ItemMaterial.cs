using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>A part of the file that stands beside an item of <c>law/approval-items</c>.</summary>
internal enum FileMaterial
{
    /// <summary>Who, where, and which agency.</summary>
    Party,
    Facts,
    Evidence,

    /// <summary>The elements of the violation that no evidence proves.</summary>
    Gaps,

    /// <summary>When each violation ended and was found.</summary>
    Limitation,

    /// <summary>For each violation its articles, range and fine; then what the report proposes.</summary>
    Penalty,

    /// <summary>With their certificates.</summary>
    Officers,

    /// <summary>The cause and the articles of the case.</summary>
    Basis,

    /// <summary>Filing, orders to rectify, report, notice, statement, hearing, discussion.</summary>
    Procedure,
    Decision,

    /// <summary>What is owed and what was paid.</summary>
    Money,

    /// <summary>The party's application for a deferral.</summary>
    Application,

    /// <summary>The hardship that it names, with its proofs.</summary>
    Hardship,

    /// <summary>The other side tracks of the case.</summary>
    Tracks,

    /// <summary>Those of the thing that is acted on.</summary>
    Clocks,

    /// <summary>Those of the thing that is acted on.</summary>
    Papers,

    /// <summary>The time line of the thing that is acted on, after its beginning.</summary>
    Steps,

    /// <summary>Of the side track: its ground and reasons.</summary>
    Proposal,

    /// <summary>Of the side track: what it holds.</summary>
    Things,

    /// <summary>Of the side track: whom it is against.</summary>
    Persons,

    /// <summary>Of the side track: what was done, found and answered so far.</summary>
    Course,

    /// <summary>Of the side track: what is owed under it.</summary>
    Terms,
}

/// <summary>One thing that a reviewer reads for an item: a paper, a page, a stored file, or words of a record.</summary>
internal sealed record ItemMaterial(string Name, string? PaperId = null, string? Path = null, string? FileId = null, string? Text = null)
{
    public static ItemMaterial Of(CaseEvidence piece) =>
        new(
            piece.Name,
            Path: piece.Origin is "verdict" or "inspection" or "interview" ? ProofItem.Of(piece).Path : null,
            FileId: piece.FileId,
            Text: $"{piece.Kind.InChinese()}，{BeijingTime.InChinese(piece.TakenOn)}由{piece.Provider}提供\n证明：{piece.Proves}"
        );

    /// <summary>Words of the file under their labels; what is not there is left out.</summary>
    public static IEnumerable<ItemMaterial> Said(params IEnumerable<(string Name, string? Text)> parts) =>
        parts.Where(part => !string.IsNullOrEmpty(part.Text)).Select(part => new ItemMaterial(part.Name, Text: part.Text));

    /// <summary>Stored files, numbered under one name.</summary>
    public static IEnumerable<ItemMaterial> Files(string name, IEnumerable<string> ids) =>
        ids.Select((id, at) => new ItemMaterial($"{name}{at + 1}", FileId: id));
}
