using Qingjian.Judgement.Proofreading.Reading;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Checks that a paper states what the law requires, and lists the points that cannot be checked from the text.</summary>
internal static class ContentCheck
{
    public static void Run(Proof proof)
    {
        var (reading, scan) = (proof.Reading, proof.Scan);
        var (head, operative) = (proof.Text.SentenceAt(0).End, proof.Text.SentenceAt(scan.Operative.Start).Start);
        var punishes = reading.Fine is not null || reading.Others.Count > 0;
        // 上述规定 refers to an article that the paper has named, though perhaps in a form that was not read.
        var basisGrade = proof.Text.Has("据上述规定") ? FindingGrade.Doubt : FindingGrade.Grave;
        (bool Lacking, string Code, FindingGrade Grade, string What, int Item, int At)[] parts =
        [
            (reading.Party is null, "party", FindingGrade.Grave, "当事人的姓名或者名称", 1, scan.PlaceOf(nameof(PaperReading.Number))?.End ?? head),
            (reading.Charges.All(charge => charge.Duty.Length == 0), "duty", FindingGrade.Defect, "违反的条款", 2, operative),
            (punishes && reading.Charges.All(charge => charge.Penalty.Length == 0), "basis", basisGrade, "处罚依据的条款", 3, operative),
            (!punishes, "penalty", FindingGrade.Doubt, "处罚的种类和数额", 3, scan.Operative.End),
            (reading.Agency is null, "agency", FindingGrade.Defect, "作出文书的机关名称", 6, proof.Text.Plain.Length),
            (reading.SignedOn is null && scan.Days.Impossible.Count == 0, "date", FindingGrade.Defect, "落款日期", 6, proof.Text.Plain.Length),
            (reading.Number is null, "number", FindingGrade.Defect, "文号", 0, head),
        ];
        foreach (var part in parts.Where(part => part.Lacking))
        {
            // For some acts the catalogue knows no article that states the duty.
            if (part.Code == "duty" && reading.Charges.Any(charge => new ChargeInLaw(proof, charge).Meant.Exists(each => each.Duty.Count == 0)))
                continue;
            var article = proof.IsDecision ? $"{Proof.PenaltyLaw}第59条第1款第{part.Item}项" : $"{Proof.PenaltyLaw}第44条";
            var finding = new PaperFinding(
                $"lacks-{part.Code}",
                part.Grade,
                $"未读取到{part.What}",
                $"文书应当写明{part.What}。如文中已写明，{Proof.FillInHint}。"
            );
            proof.AddMissing(finding with { Quotes = part.Item == 0 ? [] : [proof.Quote(article)] }, part.At, part.What);
        }
        if (scan.BreaksOff)
            proof.Add(
                new("breaks-off", FindingGrade.Doubt, "文书不完整", "未读取到结尾和落款，因此未核对缺项。请上传完整的文书。")
                {
                    Gap = new(proof.Text.ToOriginalPosition(proof.Text.Plain.Length), "此处缺结尾"),
                }
            );
        else if (!Array.Exists(parts, part => part.Lacking))
            proof.AddCompared("当事人、文号、机关和日期是否写明");
        CheckIdentifiers(proof);
        proof.AddUnchecked("证据是否充分、合法", "文书中只有证据的名称，请查阅案卷中的笔录、报告和照片");
        proof.AddUnchecked("事实与所引条款是否相符", "系统只核对条款之间的关系，不判断事实，请对照条文阅读");
        proof.AddUnchecked("是否符合裁量基准", "裁量情节要由证据认定，请按案卷在“法规与裁量”中重新计算");
        proof.AddUnchecked("审批、盖章和送达", "文字上无法判断法制审核、集体讨论、印章和送达，请查阅案卷");
    }

    private static void CheckIdentifiers(Proof proof)
    {
        if (proof.Reading.CreditCode is { } code)
            if (CreditCode.Read(code).Fault() is { } fault)
                proof.Add(
                    new("credit-code", FindingGrade.Defect, "统一社会信用代码有误", $"{fault.Message}。")
                    {
                        Marks = proof.Marks(nameof(PaperReading.CreditCode)),
                        Quotes = [proof.Quote($"{Proof.PenaltyRules}第56条第1项")],
                    }
                );
            else
                proof.AddCompared("统一社会信用代码的校验码");
        var mistyped = PaperHead
            .IdentityNumbers(proof.Text)
            .Where(number => IdentityNumber.IsMistyped(CodeText.Normalise(number.Value, out _)))
            .Take(10)
            .ToList();
        if (mistyped.Count > 0)
            proof.Add(
                new("identity-number", FindingGrade.Defect, "身份证号码有误", "校验码不正确，任何一位均可能有误，请对照身份证逐位核对。")
                {
                    Marks = mistyped.ConvertAll(proof.Mark),
                }
            );
    }
}
