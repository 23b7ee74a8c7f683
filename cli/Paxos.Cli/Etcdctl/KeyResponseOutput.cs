using Google.Protobuf;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary>Prints responses to reads, writes and deletions, also within a transaction.</summary>
internal static class KeyResponseOutput
{
    public static void Print(EtcdctlPrinter printer, IMessage response, bool valueOnly = false) =>
        printer.Print(response, () => WriteSimple(printer, response, valueOnly), fields => AddFields(fields, response));

    /// <summary>Prints each key and its value on separate lines. Missing pairs are skipped.</summary>
    public static void WritePairs(EtcdctlPrinter printer, IEnumerable<KeyValue?> pairs, bool valueOnly = false)
    {
        foreach (var pair in pairs.OfType<KeyValue>())
        {
            if (!valueOnly)
            {
                printer.WriteBytes(pair.Key);
            }

            printer.WriteBytes(pair.Value);
        }
    }

    private static void WriteSimple(EtcdctlPrinter printer, IMessage response, bool valueOnly)
    {
        switch (response)
        {
            case RangeResponse range:
                WritePairs(printer, range.Kvs, valueOnly);
                break;
            case PutResponse put:
                printer.Output.WriteLine("OK");
                WritePairs(printer, [put.PrevKv]);
                break;
            case DeleteRangeResponse deletion:
                printer.Output.WriteLine(deletion.Deleted);
                WritePairs(printer, deletion.PrevKvs);
                break;
            case TxnResponse transaction:
                printer.Output.WriteLine(transaction.Succeeded ? "SUCCESS" : "FAILURE");
                foreach (var part in NestedResponses(transaction))
                {
                    printer.Output.WriteLine();
                    WriteSimple(printer, part, valueOnly);
                }

                break;
        }
    }

    private static void AddFields(FieldsText fields, IMessage response)
    {
        switch (response)
        {
            case RangeResponse range:
                fields.AddHeader(range.Header);
                fields.AddPairs(range.Kvs);
                fields.Add("More", range.More);
                fields.Add("Count", range.Count);
                break;
            case PutResponse put:
                fields.AddHeader(put.Header);
                fields.AddPairs([put.PrevKv], "Prev");
                break;
            case DeleteRangeResponse deletion:
                fields.AddHeader(deletion.Header);
                fields.Add("Deleted", deletion.Deleted);
                fields.AddPairs(deletion.PrevKvs, "Prev");
                break;
            case TxnResponse transaction:
                fields.AddHeader(transaction.Header);
                fields.Add("Succeeded", transaction.Succeeded);
                NestedResponses(transaction).ForEach(part => AddFields(fields, part));
                break;
        }
    }

    private static List<IMessage> NestedResponses(TxnResponse transaction) =>
        [.. transaction.Responses.Select(part => part.ResponseRange ?? part.ResponsePut ?? (IMessage)part.ResponseDeleteRange)];
}
