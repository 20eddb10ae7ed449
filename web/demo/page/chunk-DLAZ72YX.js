// Built from web/demo/src by "make web-generate". It includes @bufbuild/protobuf (Apache-2.0 and BSD-3-Clause), livekit-client (Apache-2.0), React, virtua, react-markdown, yet-another-react-lightbox and their dependencies (MIT and ISC), and emoji names from Emojibase (MIT) and Unicode CLDR (Unicode-3.0).
import{c as h}from"./chunk-3QKGEK4U.js";import{N as p,a as _}from"./chunk-IEKTEUOH.js";import{a as R,c as O}from"./chunk-4DRJASI4.js";var k=R(i=>{"use strict";var H=_();function A(r){var e="https://react.dev/errors/"+r;if(1<arguments.length){e+="?args[]="+encodeURIComponent(arguments[1]);for(var t=2;t<arguments.length;t++)e+="&args[\
]="+encodeURIComponent(arguments[t])}return"Minified React error #"+r+"; visit "+e+" for the full message or use the non-minified dev environment for full errors and additional helpful warnings."}function l(){}
var o={d:{f:l,r:function(){throw Error(A(522))},D:l,C:l,L:l,m:l,X:l,S:l,M:l},p:0,findDOMNode:null},V=Symbol.for("react.portal"),Y=Symbol.for("react.recoverable"),N=Symbol.for("react.optimistic_key");function z(r,e,t){
var n=3<arguments.length&&arguments[3]!==void 0?arguments[3]:null;return{$$typeof:V,key:n==null?null:n===N?N:""+n,children:r,containerInfo:e,implementation:t}}var y=H.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE;
function v(r,e){if(r==="font")return"";if(typeof e=="string")return e==="use-credentials"?e:""}i.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=o;i.browser=function(r){return{$$typeof:Y,
_reason:r}};i.createPortal=function(r,e){var t=2<arguments.length&&arguments[2]!==void 0?arguments[2]:null;if(!e||e.nodeType!==1&&e.nodeType!==9&&e.nodeType!==11)throw Error(A(299));return z(r,e,null,
t)};i.flushSync=function(r){var e=y.T,t=o.p;try{if(y.T=null,o.p=2,r)return r()}finally{y.T=e,o.p=t,o.d.f()}};i.preconnect=function(r,e){typeof r=="string"&&(e?(e=e.crossOrigin,e=typeof e=="string"?e===
"use-credentials"?e:"":void 0):e=null,o.d.C(r,e))};i.prefetchDNS=function(r){typeof r=="string"&&o.d.D(r)};i.preinit=function(r,e){if(typeof r=="string"&&e&&typeof e.as=="string"){var t=e.as,n=v(t,e.crossOrigin),
a=typeof e.integrity=="string"?e.integrity:void 0,d=typeof e.fetchPriority=="string"?e.fetchPriority:void 0;t==="style"?o.d.S(r,typeof e.precedence=="string"?e.precedence:void 0,{crossOrigin:n,integrity:a,
fetchPriority:d}):t==="script"&&o.d.X(r,{crossOrigin:n,integrity:a,fetchPriority:d,nonce:typeof e.nonce=="string"?e.nonce:void 0})}};i.preinitModule=function(r,e){if(typeof r=="string")if(typeof e=="o\
bject"&&e!==null){if(e.as==null||e.as==="script"){var t=v(e.as,e.crossOrigin);o.d.M(r,{crossOrigin:t,integrity:typeof e.integrity=="string"?e.integrity:void 0,nonce:typeof e.nonce=="string"?e.nonce:void 0,
fetchPriority:typeof e.fetchPriority=="string"?e.fetchPriority:void 0})}}else e==null&&o.d.M(r)};i.preload=function(r,e){if(typeof r=="string"&&typeof e=="object"&&e!==null&&typeof e.as=="string"){var t=e.
as,n=v(t,e.crossOrigin);o.d.L(r,t,{crossOrigin:n,integrity:typeof e.integrity=="string"?e.integrity:void 0,nonce:typeof e.nonce=="string"?e.nonce:void 0,type:typeof e.type=="string"?e.type:void 0,fetchPriority:typeof e.
fetchPriority=="string"?e.fetchPriority:void 0,referrerPolicy:typeof e.referrerPolicy=="string"?e.referrerPolicy:void 0,imageSrcSet:typeof e.imageSrcSet=="string"?e.imageSrcSet:void 0,imageSizes:typeof e.
imageSizes=="string"?e.imageSizes:void 0,media:typeof e.media=="string"?e.media:void 0})}};i.preloadModule=function(r,e){if(typeof r=="string")if(e){var t=v(e.as,e.crossOrigin);o.d.m(r,{as:typeof e.as==
"string"&&e.as!=="script"?e.as:void 0,crossOrigin:t,integrity:typeof e.integrity=="string"?e.integrity:void 0,nonce:typeof e.nonce=="string"?e.nonce:void 0,fetchPriority:typeof e.fetchPriority=="strin\
g"?e.fetchPriority:void 0})}else o.d.m(r)};i.requestFormReset=function(r){o.d.r(r)};i.unstable_batchedUpdates=function(r,e){return r(e)};i.useFormState=function(r,e,t){return y.H.useFormState(r,e,t)};
i.useFormStatus=function(){return y.H.useHostTransitionStatus()};i.version="19.3.1"});var X=R((ce,x)=>{"use strict";function P(){if(!(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__>"u"||typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE!="function"))try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(P)}catch(r){
console.error(r)}}P(),x.exports=k()});var S=O(_(),1);var L=1e3,w=864e5;function J(r,e){let{client:t,links:n}=p(),[a,d]=(0,S.useState)();return(0,S.useEffect)(()=>{if(!e)return;let c=!0,u,f=g=>{if(!c)return;d({fileId:e,link:g});let C=Number(g.expiresMillis)-
t.serverMillis;clearTimeout(u),u=setTimeout(s,Math.min(Math.max(.9*C,L),w))},s=()=>{n.fetch(r,e).then(f,g=>c&&d({fileId:e,error:g}))},m=n.get(r,e);m?f(m):s();let D=t.on("connected",s);return()=>{c=!1,
clearTimeout(u),D()}},[t,n,r,e]),a?.fileId===e?a:{link:n.get(r,e)}}var b={internal:"errorInternal",invalid:"errorInvalid",not_found:"errorNotFound",not_member:"deniedNotMember",not_leader:"errorUnavailable",unavailable:"errorUnavailable",unauthenticated:"errorSignIn",
forbidden:"deniedNotAllowed",exists:"errorExists",gone:"errorNotFound",limit:"errorLimit",storage_full:"errorStorageFull",stale_route:"errorUnavailable",start_over:"errorConflict",too_old:"errorTooOld",
conflict:"errorConflict",muted:"errorMuted",closed:"errorUnavailable",refused:"errorRefused"},I={1:"endedByApp",2:"endedByUser",3:"endedByDevice",4:"endedByDevice",5:"errorSignIn"},F=[[/^banned$/,"err\
orBanned"],[/^may not speak/,"deniedReadOnly"],[/^needs an owner/,"deniedOwnerStays"],[/too late to recall/,"errorRecallTooLate"],[/^only friends/,"errorFriendsOnly"],[/^blocked$|blocks the other|^unblock/,
"errorBlocked"],[/takes no requests/,"errorNoRequests"]],U=["internal","invalid","limit","unauthenticated"];function B(r,e){let{code:t,message:n=String(r),ended:a=0,retryAfterMillis:d,skipped:c}=Object(
r);if(c)return c.map(([s,m])=>`${s}: ${B(m,e)}`).join(" ");if(!t||!(t in b))return n;if(t==="not_member"&&n.includes("invitation only"))return e.errorInvitationOnly;let u=I[a]??(t==="forbidden"?F.find(
([s])=>s.test(n))?.[1]:void 0);if(u)return e[u];if(t==="limit"&&d)return e.errorTooFast(Math.ceil(d/1e3));let f=e[b[t]];return t==="refused"?`${f} ${n.replace(/^refused by the app[^:]*: ?/,"")}`.trim():
U.includes(t)?e.errorDetail(f,n):f}var $={signedOut:"errorSignIn",gone:"deniedGone",notMember:"deniedNotMember",banned:"deniedBanned",blocked:"deniedBlocked",muted:"deniedMuted",allMuted:"deniedAllMut\
ed",readOnly:"deniedReadOnly",ownerStays:"deniedOwnerStays",notAllowed:"deniedNotAllowed"};function re({reason:r,until:e},t,n={format:(a,d)=>new Date(Number(d)).toLocaleString()}){return r==="slowMode"?
t.deniedSlowMode(Math.max(1,Math.ceil((e-Date.now())/1e3))):e?t.deniedMutedUntil(n.format("full",e)):t[$[r]]}var M=O(_(),1);var E=O(_(),1);function K(r=""){let{people:e}=p();return(0,E.useEffect)(()=>r?e.retain(r):void 0,[e,r]),(0,E.useSyncExternalStore)(e.view.subscribe,()=>e.view.get(r))}function T(r=""){return K(r)?.profile?.name||r}function j(r){let e=r?.sender?.nickname||r?.sender?.name,t=T(e?"":r?.from);return e||t}function q(r){let{editedBy:e}=h(),t=r?.recalled?"":r?.editor,n=T(t);return t?e(n):""}function G(r){let e=j(r),t=q(
r);return t?`${e} (${t})`.trim():e}function ae({message:r}){return(0,M.createElement)("span",null,G(r))}export{X as a,J as b,K as c,T as d,B as e,re as f,j as g,q as h,G as i,ae as j};
/*! Bundled license information:

react-dom/cjs/react-dom.production.js:
  (**
   * @license React
   * react-dom.production.js
   *
   * Copyright (c) Meta Platforms, Inc. and affiliates.
   *
   * This source code is licensed under the MIT license found in the
   * LICENSE file in the root directory of this source tree.
   *)
*/
