using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Whether a sound packet may be stored and answered.</summary>
/// <param name="Reason">Why the packet is refused; null when it is admitted.</param>
/// <param name="Marks">The deviations that were tolerated.</param>
internal readonly record struct Admission(string? Reason, string Detail, RawMarks Marks)
{
    public bool IsAdmitted => Reason is null;

    public static Admission Refuse(string reason, string detail) => new(reason, detail, RawMarks.None);
}

/// <summary>Decides what may be stored and answered. Check sum and syntax come before this; then the station must be registered, its password
/// right, and every leniency allowed by an engineer for this monitor.</summary>
internal static class AdmitPacket
{
    /// <param name="allowPlain">A person vouches for a plain packet of a logger that has a key.</param>
    public static Admission Decide(in Frame frame, in Packet packet, Station? station, Rulings rulings, DateTimeOffset now, bool allowPlain = false)
    {
        if (station is null)
            return Admission.Refuse(RefusalReasons.UnknownMn, DescribeUnknownMn(frame));

        var marks = RawMarks.None;
        if (frame.Crc != CrcVariant.Hj212)
        {
            if (station.CrcMode != Registry.Contract.CrcMode.AllowModbus)
                return Admission.Refuse(
                    RefusalReasons.ModbusCrc,
                    frame.Crc == CrcVariant.ModbusHighFirst
                        ? "使用了 Modbus CRC(高字节在前),本监控点未放行;请通知运维改用 HJ 212 附录 A 算法,或由工程师放行"
                        : "使用了 Modbus CRC(低字节在前),本监控点未放行;请通知运维改用 HJ 212 附录 A 算法,或由工程师放行"
                );
            marks |= RawMarks.ModbusCrc;
        }
        if (frame.Findings.Has(Finding.LengthWrong))
        {
            if (!station.AcceptWrongLength)
                return Admission.Refuse(
                    RefusalReasons.WrongLength,
                    $"数据段长度写为 {frame.AnnouncedLength},实际 {frame.Segment.Length} 字节,校验正确;本监控点未放行长度错误"
                );
            marks |= RawMarks.WrongLength;
        }
        if (station.PasswordLost)
        {
            if (!station.AcceptWrongPassword)
                return Admission.Refuse(RefusalReasons.KeyLost, "平台的密封密钥丢失，登记的访问密码无法读取，暂时无法核对");
        }
        else if (!CryptographicOperations.FixedTimeEquals(packet.Pw, station.Password.Span))
        {
            if (!station.AcceptWrongPassword)
                return Admission.Refuse(RefusalReasons.WrongPassword, "访问密码 PW 与登记的不一致;请核对数采仪设置或修改登记");
            marks |= RawMarks.WrongPassword;
        }
        if ((station.HasKey || station.KeyLost) && !frame.WasEncrypted && MustBeEncrypted(packet) && !CameBeforeFirstKey(station, now))
        {
            if (!allowPlain)
                return Admission.Refuse(RefusalReasons.Unencrypted, "该数采仪已登记密钥，但报文未加密；核实来源之前不入库、不判定");
            marks |= RawMarks.Unencrypted;
        }
        if (station.State != MonitorState.Active)
            marks |= RawMarks.Inactive;
        // The time is checked last and the marks are kept, because a person may later accept the time.
        if (DataTimes.Window(packet, now, rulings) != Finding.None)
            return Admission.Refuse(
                RefusalReasons.OutsideTimeWindow,
                $"数据时间 {packet.DataTime:yyyy-MM-dd HH:mm:ss} 超出允许范围(早于 {Times.ToLocal(rulings.OldestAt(now)):yyyy-MM-dd HH:mm} 或晚于当前 {rulings.NewestDataTime.TotalMinutes:0} 分钟);请校准数采仪时钟"
            ) with
            {
                Marks = marks,
            };
        return new Admission(Reason: null, "", marks);
    }

    private static bool CameBeforeFirstKey(Station station, DateTimeOffset arrival) =>
        arrival < station.KeySince && station.KeyBefore.IsEmpty && station.FormerKeys.Count == 0;

    // Applies whatever edition the packet claims; otherwise a forger would claim 2017. Data shorter than one cipher block stay unencrypted under any key.
    private static bool MustBeEncrypted(in Packet packet) => packet.Command is >= 2000 and <= 2999 or 1014 or 3020 && packet.Area.Length >= Sm4Key.Size;

    private static string DescribeUnknownMn(in Frame frame) =>
        frame.Crc switch
        {
            CrcVariant.ModbusHighFirst => "MN 未登记;校验为 Modbus CRC(高字节在前),登记时须放行",
            CrcVariant.ModbusLowFirst => "MN 未登记;校验为 Modbus CRC(低字节在前),登记时须放行",
            _ when frame.Findings.Has(Finding.LengthWrong) => "MN 未登记;数据段长度有误,登记时须放行",
            _ => "MN 未登记;登记该监控点后可释放重放",
        };
}
