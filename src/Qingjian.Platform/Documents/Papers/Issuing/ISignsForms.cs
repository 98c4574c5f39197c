using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Puts handwritten signatures below the opinions of a form that is being issued.</summary>
internal interface ISignsForms
{
    /// <summary>The blocks with the handwriting of each signer who keeps one. An act that is entered for somebody else bears nobody's.</summary>
    Task<IReadOnlyList<Block>> Sign(IReadOnlyList<Block> blocks, string ownerId, ModuleDb db, CancellationToken ct);
}
