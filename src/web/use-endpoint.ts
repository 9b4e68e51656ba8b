// Endpoints as TanStack queries and mutations. The query key is path, input and language.
import {
  keepPreviousData,
  type UseMutationResult,
  type UseQueryResult,
  useMutation,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import { useCallback } from 'react';
import type { Endpoint, ResponseOf } from '../kernel/endpoint.ts';
import { call, type WebInput } from './client.ts';
import { useLang } from './i18n.ts';

type ReadOptions<E extends Endpoint> = {
  enabled?: boolean;
  /** Milliseconds until the next request, for data that change without an entry in the audit log. */
  refetchAfter?: (data: ResponseOf<E> | undefined) => number | false;
  /** Keeps showing the previous response while filters or pages change. */
  keep?: boolean;
};

export const useRead = <E extends Endpoint>(
  endpoint: E,
  input: WebInput<E>,
  options: ReadOptions<E> = {},
): UseQueryResult<ResponseOf<E>> => {
  const lang = useLang();
  return useQuery<ResponseOf<E>>({
    queryKey: [endpoint.path, input, lang],
    queryFn: ({ signal }) => call(endpoint, input, { signal }),
    enabled: options.enabled ?? true,
    ...(options.refetchAfter && {
      refetchInterval: ({ state }) => options.refetchAfter?.(state.data) ?? false,
    }),
    ...(options.keep && { placeholderData: keepPreviousData as never }),
  });
};

type Callbacks<E extends Endpoint> = {
  onSuccess?: (response: ResponseOf<E>) => unknown;
  onError?: (error: Error) => unknown;
  onSettled?: () => unknown;
};
/** Applied to each state of a mutation, so that `isSuccess` still narrows its type. */
type WithoutMutate<T> = T extends unknown ? Omit<T, 'mutate'> : never;
type Write<E extends Endpoint> = WithoutMutate<UseMutationResult<ResponseOf<E>, Error, Edit<E>>> & {
  mutate: (input: Edit<E>, callbacks?: Callbacks<E>) => void;
};

type Edit<E extends Endpoint> = WebInput<E> & { before?: Partial<WebInput<E>> };

/**
 * By default a mutation invalidates all queries, because one figure appears on many pages. `refreshes` restricts that
 * to paths with these prefixes. `opened`: the input as it was when the form was opened (`form.opened`). Changes made by
 * somebody else since then are kept; where both changed the same field, the person chooses.
 */
export const useWrite = <E extends Endpoint>(
  endpoint: E,
  options: { refreshes?: string[]; opened?: Partial<WebInput<E>> | undefined } = {},
): Write<E> => {
  const queries = useQueryClient();
  const mutation = useMutation<ResponseOf<E>, Error, Edit<E>>({
    mutationFn: (input) => call(endpoint, options.opened ? { before: options.opened, ...input } : input),
    onSuccess: () =>
      queries.invalidateQueries({
        predicate: ({ queryKey }) =>
          !options.refreshes || options.refreshes.some((path) => String(queryKey[0]).startsWith(path)),
      }),
  });
  const { mutateAsync } = mutation;
  // The library drops the callbacks of a component that is gone, and the refresh removes the row of a deleted record.
  // Here only leaving the page drops them.
  const mutate = useCallback(
    (input: Edit<E>, { onSuccess, onError, onSettled }: Callbacks<E> = {}) => {
      const page = location.pathname;
      const isOpen = () => location.pathname === page;
      void mutateAsync(input)
        .then(
          (response) => isOpen() && onSuccess?.(response),
          (error: Error) => onError?.(error),
        )
        .finally(() => isOpen() && onSettled?.());
    },
    [mutateAsync],
  );
  return { ...mutation, mutate };
};
