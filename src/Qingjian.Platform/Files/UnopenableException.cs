namespace Qingjian.Platform.Files;

/// <summary>Thrown deep inside a reader when a file cannot be opened; callers receive the reason as a refusal.</summary>
internal sealed class UnopenableException(string code, string sentence) : Exception(sentence)
{
    public Refusal Refusal => Refusal.Of(code, Message);

    public static UnopenableException Truncated() => new("file-cut", "文件不完整：后面缺了一段，多半是没有复制完，或者录制时断了电。请从设备上重新导出。");

    public static UnopenableException NoIndex() =>
        new("file-no-index", "文件没有索引，无法播放：多半是录制没有正常结束，或者没有复制完。请从设备上重新导出，或者用设备厂家的工具修复。");

    public static UnopenableException NoTracks() => new("file-hollow", "文件里没有画面，也没有声音。请从设备上重新导出。");

    public static UnopenableException Damaged() => new("file-damaged", "文件打不开，内容已损坏。请重新拍摄，或者从设备上重新导出。");
}
