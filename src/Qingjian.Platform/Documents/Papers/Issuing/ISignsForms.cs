using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Puts handwritten signatures below the opinions of a form that is being issued.</summary>
internal interface ISignsForms
{
    /// <summary>Returns the blocks with the stored handwriting of each signer. An action that is entered for somebody else gets no handwriting.</summary>
    Task<IReadOnlyList<Block>> Sign(IReadOnlyList<Block> blocks, string ownerId, ModuleDb db, CancellationToken ct);
}
