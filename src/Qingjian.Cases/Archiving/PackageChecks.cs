using Qingjian.Cases.Binding;
using Qingjian.Platform.Documents.OfficialSeals;

namespace Qingjian.Cases.Archiving;

/// <summary>The report on authenticity, completeness, readability and safety. It describes what <see cref="PieceReader"/> and <see cref="Packer"/> found, and
/// lists what was not checked.</summary>
internal static class PackageChecks
{
    private const string Authentic = "真实性",
        Complete = "完整性",
        Readable = "可用性",
        Safe = "安全性";

    public static List<PackageCheck> RunAll(VolumeDescription volume, ProvedLine line, List<string> unsignedPaperIds, List<string> absentEvidence) =>
        [
            .. CheckAuthenticity(volume.Pieces, line),
            .. CheckCompleteness(volume, unsignedPaperIds, absentEvidence),
            .. CheckReadability(volume.Pieces),
            .. CheckSafety(volume.Pieces),
        ];

    private static IEnumerable<PackageCheck> CheckAuthenticity(IReadOnlyList<VolumePiece> pieces, ProvedLine line)
    {
        var storedCount = pieces.Count(piece => piece.Item.Paper is not null || piece.Item.File is not null);
        yield return new(
            Authentic,
            "文件校验值",
            PackageFinding.Passed,
            $"{storedCount}件文书和证据的校验值与制发、存入时一致；其余{pieces.Count - storedCount}件在打包时由系统的记录生成。"
        );
        var hasWaitingSteps = line.Steps.Any(step => step.Proof == StepProof.Waiting);
        yield return new(Authentic, "办案经过", hasWaitingSteps ? PackageFinding.Noted : PackageFinding.Passed, ProvedSteps.DescribeFinding(line));
        var seals = pieces.Count(piece => piece.Seal is not null);
        yield return seals == 0
            ? new(Authentic, "电子印章的签名", PackageFinding.Unchecked, "本卷没有加盖电子印章的文书。")
            : BuildCheck(
                Authentic,
                "电子印章的签名",
                $"{seals}件文书的 PDF 和 OFD 签名有效。",
                DescribePieces(pieces, piece => piece.TrialSeal, "签名完好，但用的是自签名的试用证书。")
            );
        yield return BuildCheck(
            Authentic,
            "对外文书的用印",
            "没有缺少电子印章的对外文书。",
            DescribePieces(pieces, piece => piece.Seal is null && piece.Item.Paper?.WantsSeal() == true, "是对外文书，没有电子印章；盖章的纸质原件请另行归档。")
        );
        yield return new(Authentic, "证书状态和外来签名", PackageFinding.Unchecked, "没有向发证机构查询证书是否可信、是否吊销，也没有验证上传材料自带的签名。");
    }

    private static IEnumerable<PackageCheck> CheckCompleteness(VolumeDescription volume, List<string> unsignedPaperIds, List<string> absentEvidence)
    {
        var (pieces, caseFile) = (volume.Pieces, volume.Case);
        yield return new(Complete, "目录与文件", PackageFinding.Passed, $"目录所列{pieces.Count}件都在包内。档案包写成后逐个文件读回核验，不符的不予保存。");
        yield return BuildCheck(
            Complete,
            "决定和结案文书",
            "案件记录的决定书和结案审批表没有缺少。",
            IsMissing(caseFile.Decision?.PaperId) ? "决定书不在卷内。" : "",
            IsMissing(caseFile.Closing?.PaperId) ? "结案审批表不在卷内。" : "",
            caseFile.ImportedOn is null ? "" : "本案是办理中途导入的，导入以前的材料在原纸质案卷中。"
        );
        yield return BuildCheck(
            Complete,
            "证据",
            "案件登记的证据都在卷内。",
            [.. absentEvidence.Select(name => $"证据《{name}》不在包内或不全，请另行归档。")]
        );
        if (!caseFile.OnTheSpot)
            yield return BuildCheck(
                Complete,
                "送达记录",
                "对外文书都登记了送达。",
                DescribePieces(pieces, piece => piece.Item.Paper is { ForParty: true, Service: null }, "没有送达记录。")
            );
        if (
            DescribePieces(
                pieces,
                piece => unsignedPaperIds.Contains(piece.Item.Paper?.Id ?? "") && piece.Item.SignedScans.Count == 0,
                "有人没有在系统内签名，或不同意签名。"
            ) is
            { Length: > 0 } unsignedNote
        )
            yield return new(Complete, "签名", PackageFinding.Noted, unsignedNote);
        var fields = pieces.ToDictionary(piece => piece.Ordinal, volume.DescribePiece);
        yield return BuildCheck(
            Complete,
            "著录项目",
            "HJ 9—2022 表1、表2的必选项齐全（本来不编号的材料，文件编号留空），长度符合规定。",
            [
                .. volume.DescribeVolume().Where(IsTooLong).Select(field => $"案卷的{field.Label}超过{field.Most}个字。"),
                .. fields[1]
                    .Select(
                        (field, at) =>
                            DescribePieces(
                                pieces,
                                piece => fields[piece.Ordinal][at] is { Required: true, Value: "", Label: not "文件编号" },
                                $"没有{field.Label}，留空。"
                            )
                    ),
                .. fields[1]
                    .Select((field, at) => DescribePieces(pieces, piece => IsTooLong(fields[piece.Ordinal][at]), $"的{field.Label}超过{field.Most}个字。")),
            ]
        );

        bool IsMissing(string? paperId) => paperId is not null && pieces.All(piece => piece.Item.Paper?.Id != paperId);

        static bool IsTooLong(DescribedField field) => field.Value.Length > field.Most;
    }

    private static IEnumerable<PackageCheck> CheckReadability(IReadOnlyList<VolumePiece> pieces)
    {
        yield return BuildCheck(
            Readable,
            "打开文件",
            $"{pieces.Count(piece => piece.Opens == true)}件可以打开：PDF 读取各页，照片解码，音像只检查文件结构。",
            DescribePieces(pieces, piece => piece.Opens == false, "已损坏或设有密码，无法打开，按存入时的原样归档。")
        );
        if (DescribePieces(pieces, piece => piece.Opens is null, "的格式或大小系统不能检查，请人工打开。") is { Length: > 0 } uncheckedNote)
            yield return new(Readable, "其他格式", PackageFinding.Unchecked, uncheckedNote);
        yield return new(Readable, "长期保存格式", PackageFinding.Unchecked, "没有检测是否符合 PDF/A 等长期保存格式；证据保持原来的格式。");
    }

    private static IEnumerable<PackageCheck> CheckSafety(IReadOnlyList<VolumePiece> pieces)
    {
        yield return BuildCheck(
            Safe,
            "文件类型",
            "证据中没有压缩包和类型不明的文件。",
            DescribePieces(pieces, piece => piece.Strange, "是压缩包或类型不明，其中的内容没有检查。")
        );
        yield return new(Safe, "病毒", PackageFinding.Unchecked, "系统不含杀毒引擎，请在接收前用杀毒软件查杀。");
        yield return new(Safe, "载体和密级", PackageFinding.Unchecked, "移交所用的载体、材料的密级和开放范围，须由人工审定。档案包未加密。");
    }

    private static PackageCheck BuildCheck(string quality, string name, string passedText, params string[] faults) =>
        string.Concat(faults) is { Length: > 0 } found
            ? new(quality, name, PackageFinding.Noted, found)
            : new(quality, name, PackageFinding.Passed, passedText);

    private static string DescribePieces(IReadOnlyList<VolumePiece> pieces, Func<VolumePiece, bool> matches, string words) =>
        pieces.Any(matches) ? $"第{string.Join('、', pieces.Where(matches).Select(piece => piece.Ordinal))}件{words}" : "";
}
