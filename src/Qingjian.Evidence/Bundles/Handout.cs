using System.Text;
using System.Text.Json.Serialization;
using Qingjian.Evidence.Entries;

namespace Qingjian.Evidence.Bundles;

/// <summary>The record of one handing-out. Entered behind a salt under the subject of the bundle, it vouches for the members that are no evidence
/// themselves. Uploaded files enter without a salt, so none can pass for such a record.</summary>
/// <param name="Format"><see cref="CurrentFormat"/>.</param>
/// <param name="By">Name and post of whoever took the bundle.</param>
/// <param name="Members">Lower-case hexadecimal SHA-256 of description, index, page and keys, by their names in the bundle.</param>
public sealed record Handout(string Format, string By, IReadOnlyDictionary<string, string> Members)
{
    /// <summary>By it the record is known among the others of its subject.</summary>
    public const string CurrentFormat = "qingjian-handout/1";

    /// <summary>The record for a bundle with these members and the page of this library.</summary>
    /// <param name="by">Name and post of whoever takes the bundle.</param>
    /// <param name="description">Bytes of <see cref="BundleDescription.FileName"/>.</param>
    /// <param name="index">Bytes of <see cref="BundleIndex.FileName"/>.</param>
    /// <param name="keys">As in <see cref="BundleContent.Keys"/>.</param>
    public static Handout Of(string by, byte[] description, byte[] index, string keys) =>
        new(
            CurrentFormat,
            by,
            new Dictionary<string, string>
            {
                [BundleDescription.FileName] = SaltedDigest.Of(description).ToHex(),
                [BundleIndex.FileName] = SaltedDigest.Of(index).ToHex(),
                [VerificationPage.FileName] = SaltedDigest.Of(Encoding.UTF8.GetBytes(VerificationPage.Html)).ToHex(),
                [BundleManifest.KeysName] = SaltedDigest.Of(Encoding.UTF8.GetBytes(keys)).ToHex(),
            }
        );

    /// <summary>How its JSON begins.</summary>
    internal const string Beginning = $$"""{"format":"{{CurrentFormat}}",""";
}

// Unknown fields are accepted: a later version of the program may write more than this verifier knows.
[JsonSerializable(typeof(BundleDescription))]
[JsonSerializable(typeof(Handout))]
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
internal sealed partial class DescriptionJson : JsonSerializerContext;
