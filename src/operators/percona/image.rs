//! Selects the backup image for a database from the `images` of the defaults.

use crate::backup::dialect::context::DialectContext;
use crate::backup::dialect::release::Release;

/// Returns the release in `spec.crVersion`, which determines how the operator uses the image.
pub(in crate::operators) fn operator_release(ctx: &DialectContext<'_>) -> Option<Release> {
    Release::parse(ctx.spec().get("crVersion").string().ok()??)
}

/// Returns the image for the operator release, or else the one for `*`.
pub(in crate::operators) fn for_operator<'a>(ctx: &DialectContext<'a>) -> Option<&'a str> {
    let keys = operator_release(ctx).map(Release::series);
    lookup(ctx, keys).next()
}

/// Returns the images for a server image, the most specific first: for the releases of both operator
/// and server, for the full server image, for the server release, and for `*`.
pub(in crate::operators) fn for_server<'a>(
    ctx: &DialectContext<'a>,
    server: Option<&str>,
) -> impl Iterator<Item = &'a str> + use<'a> {
    let series = server.and_then(Release::from_image).map(Release::series);
    let both = operator_release(ctx).zip(series.as_ref());
    let both = both.map(|(operator, server)| format!("{}/{server}", operator.series()));
    let keys = [both, server.map(str::to_owned), series];
    lookup(ctx, keys.into_iter().flatten())
}

fn lookup<'a, K: IntoIterator<Item = String>>(
    ctx: &DialectContext<'a>,
    keys: K,
) -> impl Iterator<Item = &'a str> + use<'a, K> {
    let mut by_kind = ctx.defaults.spec.images.iter();
    let images = by_kind.find(|(kind, _)| ctx.dialect.is_named(kind));
    let keys = keys.into_iter().chain(["*".to_owned()]);
    keys.filter_map(move |key| Some(images?.1.get(&key)?.as_str()))
}
