namespace Qingjian.Evidence.Verification;

/// <summary>What a check found wrong.</summary>
public enum FaultCode
{
    /// <summary>An entry is not the one that was signed.</summary>
    EntryChanged,

    /// <summary>An entry and its hash in the tiles differ, and no checkpoint tells which of them is right.</summary>
    EntryOrTileChanged,

    /// <summary>An entry has the hash that was signed and is yet no entry of this log.</summary>
    EntryMalformed,

    /// <summary>The index does not say where the entry ends.</summary>
    IndexWrong,

    /// <summary>A stored hash of the tree is wrong.</summary>
    TileWrong,

    /// <summary>A signed checkpoint cannot be believed.</summary>
    CheckpointRefused,

    /// <summary>Entries and tiles agree with each other and not with the signed root: several places were changed together.</summary>
    RootDiffers,

    /// <summary>Fewer entries than were signed: the log was cut or rolled back.</summary>
    LogShortened,

    /// <summary>The log is no continuation of the checkpoint that was given: its past was exchanged.</summary>
    LogForked,

    /// <summary>A public key is malformed or its id is not its own.</summary>
    KeyWrong,

    /// <summary>The content of a file is not the one whose hash was recorded.</summary>
    FileChanged,

    /// <summary>A file the log speaks of is not there.</summary>
    FileMissing,

    /// <summary>A file stands in a bundle and no entry speaks of it.</summary>
    FileUnproven,

    /// <summary>The proof does not lead from the entry to the signed root.</summary>
    ProofWrong,

    /// <summary>The input to be checked cannot be read at all.</summary>
    Unreadable,

    /// <summary>An archive package holds two files of one name.</summary>
    FileDoubled,

    /// <summary>The manifest of an archive package lists something else than the log vouches for.</summary>
    ManifestChanged,

    /// <summary>A file was put into an archive package after it was made.</summary>
    FileAdded,
}

/// <summary>One fault, and where it is.</summary>
/// <param name="Code">What is wrong.</param>
/// <param name="Subject">The object the entry speaks of, as far as it can still be read.</param>
/// <param name="File">The file, relative to what was checked.</param>
/// <param name="Offset">Byte offset in the file, when the fault has one.</param>
/// <param name="Expected">The hash or value that was expected.</param>
/// <param name="Found">What was found instead.</param>
public sealed record Fault(FaultCode Code, string? Subject, string File, long? Offset, string? Expected, string? Found)
{
    /// <summary>What is wrong, in Chinese.</summary>
    public string Words =>
        Code switch
        {
            FaultCode.EntryChanged => "条目与签名时不同",
            FaultCode.EntryOrTileChanged => "条目与树中的哈希不一致，无法判断哪一方被改",
            FaultCode.EntryMalformed => "条目不是规范格式",
            FaultCode.IndexWrong => "索引有误",
            FaultCode.TileWrong => "树中的哈希有误",
            FaultCode.CheckpointRefused => "检查点不可信",
            FaultCode.RootDiffers => "条目与树一致，但与签名的根不符：多处被一并改动",
            FaultCode.LogShortened => "条目少于已签名的数目：日志被截短或退回",
            FaultCode.LogForked => "不是所给检查点的延续：历史被替换",
            FaultCode.KeyWrong => "公钥损坏",
            FaultCode.FileChanged => "文件内容与存证不同",
            FaultCode.FileMissing => "文件缺失",
            FaultCode.FileUnproven => "没有条目能证明",
            FaultCode.ProofWrong => "包含证明不成立",
            FaultCode.FileDoubled => "文件重复：包内有两个同名文件",
            FaultCode.ManifestChanged => "清单被改写，与存证的清单不符",
            FaultCode.FileAdded => "多出的文件：不在存证的清单中",
            _ => "无法读取",
        };
}
