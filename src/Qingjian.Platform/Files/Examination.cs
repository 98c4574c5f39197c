using Qingjian.Platform.Files.Containers;

namespace Qingjian.Platform.Files;

/// <summary>Opens a file with the reader of its kind.</summary>
internal static class Examination
{
    /// <param name="content">A seekable stream of the file.</param>
    /// <param name="type">Media type as <see cref="FileKinds"/> found it.</param>
    public static Outcome<MediaFacts> Examine(Stream content, string type)
    {
        try
        {
            var reader = new ChunkedReader(content);
            var facts = type switch
            {
                _ when content.Length == 0 => throw new UnopenableException("file-empty", "文件是空的，请重新选择。"),
                FileKinds.Unknown => throw new UnopenableException(
                    "file-kind",
                    "系统无法识别该文件，无法打开。请用原来的程序导出为常见格式，连同原件一起上传。"
                ),
                _ when FileKinds.IsInlineImage(type) => Photo.Examine(content, type),
                "video/mp4" or "video/quicktime" or "audio/mp4" => IsoMedia.Walk(reader),
                "video/webm" or "video/x-matroska" or "audio/webm" => Matroska.Walk(reader),
                "video/mp2t" => TransportStream.Walk(reader),
                "video/x-msvideo" => Riff.WalkAvi(reader),
                "audio/wav" => Riff.WalkWave(reader),
                "audio/ogg" => Ogg.Walk(reader),
                "audio/mpeg" => SoundFrames.WalkMp3(reader),
                "audio/aac" => SoundFrames.WalkAac(reader),
                "audio/amr" => SoundFrames.WalkAmr(reader),
                _ => MediaFacts.None,
            };
            return facts.DropImplausible();
        }
        catch (UnopenableException fault)
        {
            return fault.Refusal;
        }
    }
}
