// Checks the file on the server whenever a choice or an answer changes. Nothing is saved.
import { useQuery } from '@tanstack/react-query';
import { type Choices, contract, type Preview } from '../../../features/capital-sheets/contract.ts';
import { call } from '../../client.ts';

export type View = { choices: Choices; page: number; show: 'all' | 'open' | 'changes' };

export const usePreview = (file: File | null, view: View) =>
  useQuery<Preview | null>({
    queryKey: [contract.previewCapitalSheet.path, file?.lastModified, view],
    queryFn: ({ signal }) =>
      file &&
      call(
        contract.previewCapitalSheet,
        { ...view, choices: JSON.stringify(view.choices), file },
        { signal },
      ),
    placeholderData: (previous, query) => (query?.queryKey[1] === file?.lastModified ? previous : undefined),
    retry: false,
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
