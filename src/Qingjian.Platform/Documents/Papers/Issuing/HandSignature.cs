using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>The handwritten signature that a person has stored. Papers take a copy, so a new signature changes none of them.</summary>
internal sealed class HandSignature
{
    /// <summary>Id of the person.</summary>
    public required string Id { get; init; }

    [Encrypted("印章图样和手写签名")]
    public byte[] Picture { get; set; } = [];
    public DateTimeOffset SavedAt { get; set; }

    public static async Task<byte[]?> LoadPicture(ModuleDb db, string personId, CancellationToken ct) =>
        (await db.Set<HandSignature>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == personId, ct))?.Picture;
}
