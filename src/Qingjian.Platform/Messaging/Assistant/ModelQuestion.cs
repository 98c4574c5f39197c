using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Platform.Messaging.Assistant;

/// <summary>What a feature asks of the language model.</summary>
/// <param name="Purpose">In Chinese, for the log.</param>
/// <param name="Instruction">A constant text. It is not masked, so nothing that a user wrote belongs in it.</param>
/// <param name="Materials">Sent as quoted data.</param>
public sealed record ModelQuestion(string Purpose, string Instruction, IReadOnlyList<Material> Materials)
{
    /// <summary>Ids of every case, inspection, clue and complaint that is quoted, the main one first.</summary>
    public IReadOnlyCollection<string> About { get; init; } = [];

    /// <summary>The number of the main object. Administrators see it in the log.</summary>
    public string? Subject { get; init; }

    /// <summary>The division of the main object.</summary>
    public string? Division { get; init; }

    /// <summary>Names of the people recorded in the file. They are masked even within <see cref="Keep"/>.</summary>
    public IReadOnlyCollection<string> Persons { get; init; } = [];

    /// <summary>Names of firms, agencies and counties, which are not to be mistaken for personal data.</summary>
    public IReadOnlyCollection<string> Keep { get; init; } = [];

    /// <summary>The informant of a complaint that is not stored yet. Informants of stored complaints are found through <see cref="About"/>.</summary>
    public InformantMask? Informant { get; init; }
}

/// <summary>How a text is treated before it is sent.</summary>
public enum MaterialKind
{
    /// <summary>Text of a file, or a typed question. Personal data become placeholders.</summary>
    Record,

    /// <summary>Statutes and closed lists. They are sent as they are.</summary>
    Public,

    /// <summary>The words of an informant. What he says of himself is left out too.</summary>
    Complaint,
}

/// <summary>One text for the model, under a label that the instruction can refer to.</summary>
public sealed record Material(string Label, string Text, MaterialKind Kind = MaterialKind.Record);

/// <summary>A complete answer. Nothing in it has been checked.</summary>
/// <param name="CallId">Its row in the log.</param>
/// <param name="Text">With the masked words put back, and without the model's reasoning.</param>
/// <param name="UnknownPlaceholders">Placeholders that the model invented. They still stand in the text.</param>
public sealed record ModelAnswer(string CallId, string Text, IReadOnlyList<string> UnknownPlaceholders);

/// <summary>Implemented by the project that stores complaints.</summary>
public interface IQuestionInformants
{
    /// <summary>Finds the informants of the objects that a question is about, or refuses to send the question.</summary>
    Task<Outcome<InformantMask[]>> FindInformants(ModelQuestion question, CancellationToken ct);
}
