using Qingjian.Registry.Contract;
using Qingjian.Registry.People;

namespace Qingjian.Registry.Staffing;

/// <summary>The columns of the sheet of people, and an example of how five people share the work of a county.</summary>
internal static class PeopleColumns
{
    public const string Name = "姓名",
        Unit = "单位",
        JobTitle = "职务",
        Posts = "岗位",
        Number = "执法证号",
        ValidFrom = "有效期起",
        ValidTo = "有效期至",
        Issuer = "发证机关",
        Phone = "电话",
        UserName = "登录名",
        LegalNumber = "法律职业资格证号",
        LegalWork = "此前从事法制审核的证明",
        Namesake = "同名",
        LeftOn = "离岗日期";

    public const string Same = "同一人",
        OtherPerson = "另一人";

    /// <param name="Does">What he does, in a sentence.</param>
    internal sealed record Share(string JobTitle, string Posts, string Does);

    /// <summary>The fewest people who can carry every step of a case, and those who are needed besides.</summary>
    public static IReadOnlyList<Share> TeamOfFive { get; } =
    [
        new("分局长", "局领导", "审批立案，作出处罚决定"),
        new("大队长", "执法负责人、案件审查", "受理工单，派发检查，审查案件，维护企业名单；本人不承办"),
        new("科员", "执法人员", "持证检查和调查"),
        new("科员", "执法人员", "持证检查和调查"),
        new("法制员", "法制审核", "法制审核，组织听证；须登记法律职业资格或此前的从业证明；宜兼任管理员"),
        new("副局长", PostWords.NoAccount, "参加较大案件的集体讨论，无需登录"),
        new("内勤", "内勤", "登记信访举报和线索，维护企业名单；不受理、不派发，可以不设，也可以兼任"),
        new("科员", "系统管理员", "服务器、备份和设置；允许管理员兼任的单位不必另设"),
        new("科员", "审计管理员", "查看审计记录；允许管理员兼任的单位不必另设"),
    ];

    /// <summary>The bureau or branch of an area that has only one; a row that names no unit belongs to it.</summary>
    public static Organisation? FindOnlyAgency(IEnumerable<Organisation> units) =>
        units.Where(unit => unit.Kind is OrganisationKind.Bureau or OrganisationKind.Branch).ToList() is [var only] ? only : null;

    public static IReadOnlyList<TemplateColumn> BuildColumns(IReadOnlyList<Organisation> units) =>
        [
            new(Name, "与执法证一致。名录中已有的人不会重复建档。", Required: true, Example: "王建国", Width: 12)
            {
                Also = ["人员姓名", "名字", "执法人员姓名"],
            },
            new(Unit, "已登记机构的名称或简称；只有一个机关的可以不填。", Required: FindOnlyAgency(units) is null, Example: "城关分局", Width: 24)
            {
                Also = ["所在单位", "工作单位", "单位名称", "所属单位", "机构", "部门", "所在部门"],
                Offers = [.. units.Select(unit => unit.ShortName).Distinct()],
            },
            new(JobTitle, "印在文书上。参加集体讨论的负责人按职务认定，请填写完整，如副局长。", Example: "大队长", Width: 12)
            {
                Also = ["职位", "现任职务", "职务职级"],
            },
            new(
                Posts,
                "几个岗位用顿号隔开，也可写大队长、法制员、信访受理等。五人即可办案：局领导；执法负责人、案件审查；两名执法人员；法制审核。管理员兼任须经局领导批准。只建档案的填不开账号。",
                Example: "执法负责人、案件审查",
                Width: 28
            )
            {
                Also = ["角色", "系统角色", "分工", "岗位职责", "工作岗位"],
                Offers = [.. PostWords.Words, PostWords.NoAccount],
            },
            new(Number, "执法人员必须有证才能承办。", Example: "29050115001")
            {
                Also = ["执法证编号", "执法证件号", "执法证号码", "行政执法证号", "行政执法证编号", "证号"],
            },
            new(ValidFrom, "执法证的起始日；不填时从导入当天起算。", Example: "2024-07-01", Width: 14) { Also = ["发证日期", "有效期自", "有效期开始"] },
            new(ValidTo, "执法证的最后一天；也可写成 2024-07-01至2029-06-30。", Example: "2029-06-30", Width: 14)
            {
                Also = ["有效期", "有效期止", "有效期限", "证件有效期", "执法证有效期", "到期日期"],
            },
            new(Issuer, "执法证的发证机关。", Example: "某某省人民政府", Width: 24) { Also = ["发证单位"] },
            new(Phone, "手机或带区号的固定电话。", Example: "13900000000", Width: 16) { Also = ["手机", "手机号", "手机号码", "联系电话", "联系方式"] },
            new(UserName, "不填时按姓名的拼音首字母生成。如已有账号，请填写其登录名。", Example: "wangjianguo", Width: 16)
            {
                Also = ["账号", "用户名", "登录账号"],
            },
            new(LegalNumber, "法制审核人员填写（行政处罚法第五十八条）。", Example: "A20156401000123", Width: 22)
            {
                Also = ["法律职业资格", "法律职业资格证书编号", "法律职业资格证"],
            },
            new(LegalWork, "如无上述资格，但在法律要求该资格以前已从事法制审核，请填写依据。", Example: "某环任〔2016〕3号任命文件", Width: 28)
            {
                Also = ["从业证明"],
            },
            new(Namesake, "一般不填。与名录中的人同名时，说明是否为同一人。", Choices: [Same, OtherPerson], Width: 10),
            new(LeftOn, "在岗的无需填写。调离、退休的填最后一个工作日，此后不能登录。", Width: 14)
            {
                Also = ["离岗时间", "离职日期", "离职时间", "调离日期", "调离时间"],
            },
        ];
}
