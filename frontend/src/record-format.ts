// The format number of `progress.json` and `records.json`. `k8slab/course/records/record_file.py` has the same values.

export const FORMAT_KEY = "$format";
export const FORMAT = 1;

/** Split a record file into its number and its entries. A file without a number has format 1; a newer one has no entries. */
export function splitFormat({ [FORMAT_KEY]: format = FORMAT, ...table }: Record<string, unknown>) {
  const isNewer = typeof format === "number" && format > FORMAT;
  return { format, isNewer, table: isNewer ? {} : table };
}
