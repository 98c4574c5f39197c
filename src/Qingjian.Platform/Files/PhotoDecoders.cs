namespace Qingjian.Platform.Files;

/// <summary>Which photos this machine can decode. Any other is kept as evidence all the same, without a marked copy.</summary>
public sealed class PhotoDecoders
{
    /// <summary>Takes the media type of a picture and returns whether it can be decoded.</summary>
    public Func<string, bool> Has { get; internal set; } = Photo.CanDecode;
}
