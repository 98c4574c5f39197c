using System.Runtime.InteropServices;

namespace Qingjian.Host;

/// <summary>The heap of glibc, from which SQLite, the compiler and the decoder of photos take their memory. Another C library is left alone.</summary>
internal static class Allocator
{
    private static readonly TrimCall? MallocTrim = FindExport<TrimCall>("malloc_trim");
    private static readonly InfoCall? MallInfo = FindExport<InfoCall>("mallinfo2");

    private delegate int TrimCall(nuint keep);

    private delegate Info InfoCall();

    /// <summary>Bytes handed out, and bytes that were freed but are still part of the heap; null before glibc 2.33.</summary>
    public static (long Used, long Free)? Bytes => MallInfo?.Invoke() is { } info ? (info.Used + info.Mapped, info.Free) : null;

    /// <summary>Gives whole free pages back to the system.</summary>
    public static void Trim() => MallocTrim?.Invoke(0);

    private static T? FindExport<T>(string name)
        where T : Delegate =>
        NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), name, out var address) ? Marshal.GetDelegateForFunctionPointer<T>(address) : null;

    // struct mallinfo2 on 64 bits: hblkhd, uordblks and fordblks of its ten counts.
    [StructLayout(LayoutKind.Explicit, Size = 80)]
    private readonly struct Info
    {
        [FieldOffset(32)]
        public readonly long Mapped;

        [FieldOffset(56)]
        public readonly long Used;

        [FieldOffset(64)]
        public readonly long Free;
    }
}
