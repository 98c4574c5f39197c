namespace Qingjian.Platform.Files;

/// <summary>Thrown deep inside a reader when a file cannot be opened; callers receive the reason as a refusal.</summary>
internal sealed class UnopenableException(string code, string sentence) : Exception(sentence)
{
    public Refusal Refusal => Refusal.Of(code, Message);

    public static UnopenableException Truncated() => new("file-cut", "文件不完整：末尾缺失，可能是复制未完成或录制时断电。请从设备上重新导出。");

    public static UnopenableException NoIndex() =>
        new("file-no-index", "文件没有索引，无法播放：可能是录制未正常结束或复制未完成。请从设备上重新导出，或用设备厂家的工具修复。");

    public static UnopenableException NoTracks() => new("file-hollow", "文件中没有画面，也没有声音。请从设备上重新导出。");

    public static UnopenableException Damaged() => new("file-damaged", "文件无法打开，内容已损坏。请重新拍摄，或从设备上重新导出。");
}
