namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>How an enterprise came onto a list to inspect (检查名单).</summary>
internal enum PickWay
{
    [Label("按排序", Tone.Accent)]
    Ranked,

    [Label("随机抽取", Tone.Blue)]
    Lot,
}
