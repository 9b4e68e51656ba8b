import { Link } from '@tanstack/react-router';

export function ProjectLink({ id, name }: { id: string; name: string }) {
  return (
    <Link to="/projects/$id" params={{ id }}>
      {name}
    </Link>
  );
}
