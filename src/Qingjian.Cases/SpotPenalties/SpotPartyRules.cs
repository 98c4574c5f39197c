using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>Who may be punished on the spot, and who may take the decision. The subject includes the highest fine of a basis from the catalogue.</summary>
internal static class SpotPartyRules
{
    public static readonly Rule<(SpotDraft Spot, Money? Highest)>[] Rules =
    [
        new(
            "party-child",
            Liability.ChildCondition,
            Liability.AgeArticle,
            it => it.Spot.Party.IsChildOn(it.Spot.Draft.ActTo),
            "按身份证号码，当事人行为时不满十四周岁，不予行政处罚。请联系其监护人；如需书面责令管教，请提请立案。"
        ),
        new(
            "youth-not-lighter",
            Liability.YouthCondition,
            Liability.AgeArticle,
            it => it.Spot.Party.IsMinorOn(it.Spot.Draft.ActTo) && it.Spot.Ask.Fine >= (it.Highest ?? it.Spot.Ask.Provides?.FineMax),
            "按身份证号码，当事人行为时不满十八周岁，应当从轻或减轻处罚，不能按法定最高额罚款。请降低数额；如需减轻，请提请立案。"
        )
        {
            Field = "fine",
        },
        new(
            "capacity-doubted",
            "当事人的责任能力没有疑问",
            Liability.CapacityArticle,
            it => Liability.QuestionsCapacity(it.Spot.Party, [it.Spot.Ask.Facts, it.Spot.Ask.Statement, it.Spot.Ask.Finding]),
            "记录中提到精神疾病或智力残疾，当事人的责任能力须先查明，不能当场处罚。请提请立案。"
        ),
        new(
            "party-ended",
            PartyStanding.Condition,
            PartyStanding.Article,
            it => PartyStanding.SaysEnded(it.Spot.Party, it.Spot.Ask.Facts),
            "违法事实中写有当事人已经注销或死亡，不能对其处罚。请以实际经营者为当事人。"
        ),
        new(
            "receiver-unlawful",
            Receivers.Condition,
            Receivers.Article,
            it => Receivers.IsStranger(it.Spot.Ask.Receiver),
            "当场处罚决定书须交付当事人，不能交给无关人员。请交给当事人本人或单位的负责人、负责收件的人。"
        )
        {
            Field = "receiver",
        },
    ];
}
