// Built from web/demo/src by "make web-generate". It includes @bufbuild/protobuf (Apache-2.0 and BSD-3-Clause), and React, virtua, react-markdown and their dependencies (MIT and ISC).
var bN=Object.create;var dd=Object.defineProperty;var yN=Object.getOwnPropertyDescriptor;var vN=Object.getOwnPropertyNames;var SN=Object.getPrototypeOf,EN=Object.prototype.hasOwnProperty;var Dn=(e,t)=>()=>{try{return t||e((t={exports:{}}).exports,t),t.exports}catch(n){throw t=0,n}},Fb=(e,t)=>{for(var n in t)dd(e,n,{get:t[n],enumerable:!0})},wN=(e,t,n,r)=>{if(t&&typeof t=="object"||typeof t==
"function")for(let i of vN(t))!EN.call(e,i)&&i!==n&&dd(e,i,{get:()=>t[i],enumerable:!(r=yN(t,i))||r.enumerable});return e};var A=(e,t,n)=>(n=e!=null?bN(SN(e)):{},wN(t||!e||!e.__esModule?dd(n,"default",{value:e,enumerable:!0}):n,e));var ny=Dn(Q=>{"use strict";var hd=Symbol.for("react.transitional.element"),MN=Symbol.for("react.portal"),TN=Symbol.for("react.fragment"),CN=Symbol.for("react.strict_mode"),kN=Symbol.for("react.profile\
r"),NN=Symbol.for("react.consumer"),_N=Symbol.for("react.context"),RN=Symbol.for("react.forward_ref"),AN=Symbol.for("react.suspense"),ON=Symbol.for("react.memo"),Xb=Symbol.for("react.lazy"),qN=Symbol.
for("react.activity"),LN=Symbol.for("react.view_transition"),jb=Symbol.iterator;function DN(e){return e===null||typeof e!="object"?null:(e=jb&&e[jb]||e["@@iterator"],typeof e=="function"?e:null)}var Kb={
isMounted:function(){return!1},enqueueForceUpdate:function(){},enqueueReplaceState:function(){},enqueueSetState:function(){}},Qb=Object.assign,Zb={};function xo(e,t,n){this.props=e,this.context=t,this.
refs=Zb,this.updater=n||Kb}xo.prototype.isReactComponent={};xo.prototype.setState=function(e,t){if(typeof e!="object"&&typeof e!="function"&&e!=null)throw Error("takes an object of state variables to \
update or a function which returns an object of state variables.");this.updater.enqueueSetState(this,e,t,"setState")};xo.prototype.forceUpdate=function(e){this.updater.enqueueForceUpdate(this,e,"force\
Update")};function Jb(){}Jb.prototype=xo.prototype;function gd(e,t,n){this.props=e,this.context=t,this.refs=Zb,this.updater=n||Kb}var bd=gd.prototype=new Jb;bd.constructor=gd;Qb(bd,xo.prototype);bd.isPureReactComponent=
!0;var Vb=Array.isArray;function pd(){}var ke={H:null,A:null,T:null,S:null},Wb=Object.prototype.hasOwnProperty;function yd(e,t,n){var r=n.ref;return{$$typeof:hd,type:e,key:t,ref:r!==void 0?r:null,props:n}}
function IN(e,t){return yd(e.type,t,e.props)}function vd(e){return typeof e=="object"&&e!==null&&e.$$typeof===hd}function zN(e){var t={"=":"=0",":":"=2"};return"$"+e.replace(/[=:]/g,function(n){return t[n]})}
var Yb=/\/+/g;function md(e,t){return typeof e=="object"&&e!==null&&e.key!=null?zN(""+e.key):t.toString(36)}function UN(e){switch(e.status){case"fulfilled":return e.value;case"rejected":throw e.reason;default:
switch(typeof e.status=="string"?e.then(pd,pd):(e.status="pending",e.then(function(t){e.status==="pending"&&(e.status="fulfilled",e.value=t)},function(t){e.status==="pending"&&(e.status="rejected",e.reason=
t)})),e.status){case"fulfilled":return e.value;case"rejected":throw e.reason}}throw e}function co(e,t,n,r,i){var a=typeof e;(a==="undefined"||a==="boolean")&&(e=null);var o=!1;if(e===null)o=!0;else switch(a){case"\
bigint":case"string":case"number":o=!0;break;case"object":switch(e.$$typeof){case hd:case MN:o=!0;break;case Xb:return o=e._init,co(o(e._payload),t,n,r,i)}}if(o)return i=i(e),o=r===""?"."+md(e,0):r,Vb(
i)?(n="",o!=null&&(n=o.replace(Yb,"$&/")+"/"),co(i,t,n,"",function(u){return u})):i!=null&&(vd(i)&&(i=IN(i,n+(i.key==null||e&&e.key===i.key?"":(""+i.key).replace(Yb,"$&/")+"/")+o)),t.push(i)),1;o=0;var s=r===
""?".":r+":";if(Vb(e))for(var l=0;l<e.length;l++)r=e[l],a=s+md(r,l),o+=co(r,t,n,a,i);else if(l=DN(e),typeof l=="function")for(e=l.call(e),l=0;!(r=e.next()).done;)r=r.value,a=s+md(r,l++),o+=co(r,t,n,a,
i);else if(a==="object"){if(typeof e.then=="function")return co(UN(e),t,n,r,i);throw t=String(e),Error("Objects are not valid as a React child (found: "+(t==="[object Object]"?"object with keys {"+Object.
keys(e).join(", ")+"}":t)+"). If you meant to render a collection of children, use an array instead.")}return o}function pc(e,t,n){if(e==null)return e;var r=[],i=0;return co(e,r,"","",function(a){return t.
call(n,a,i++)}),r}function PN(e){if(e._status===-1){var t=e._result,n=t();n.then(function(r){(e._status===0||e._status===-1)&&(e._status=1,e._result=r,n.status===void 0&&(n.status="fulfilled",n.value=
r))},function(r){(e._status===0||e._status===-1)&&(e._status=2,e._result=r,n.status===void 0&&(n.status="rejected",n.reason=r))}),e._status===-1&&(e._status=0,e._result=n)}if(e._status===1)return e._result.
default;throw e._result}var $b=typeof reportError=="function"?reportError:function(e){if(typeof window=="object"&&typeof window.ErrorEvent=="function"){var t=new window.ErrorEvent("error",{bubbles:!0,
cancelable:!0,message:typeof e=="object"&&e!==null&&typeof e.message=="string"?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process=="object"&&typeof process.
emit=="function"){process.emit("uncaughtException",e);return}console.error(e)};function ey(e){var t=ke.T,n={};n.types=t!==null?t.types:null,ke.T=n;try{var r=e(),i=ke.S;i!==null&&i(n,r),typeof r=="obje\
ct"&&r!==null&&typeof r.then=="function"&&r.then(pd,$b)}catch(a){$b(a)}finally{t!==null&&n.types!==null&&(t.types=n.types),ke.T=t}}function ty(e){var t=ke.T;if(t!==null){var n=t.types;n===null?t.types=
[e]:n.indexOf(e)===-1&&n.push(e)}else ey(ty.bind(null,e))}var BN={map:pc,forEach:function(e,t,n){pc(e,function(){t.apply(this,arguments)},n)},count:function(e){var t=0;return pc(e,function(){t++}),t},
toArray:function(e){return pc(e,function(t){return t})||[]},only:function(e){if(!vd(e))throw Error("React.Children.only expected to receive a single React element child.");return e}};Q.Activity=qN;Q.Children=
BN;Q.Component=xo;Q.Fragment=TN;Q.Profiler=kN;Q.PureComponent=gd;Q.StrictMode=CN;Q.Suspense=AN;Q.ViewTransition=LN;Q.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=ke;Q.__COMPILER_RUNTIME=
{__proto__:null,c:function(e){return ke.H.useMemoCache(e)}};Q.addTransitionType=ty;Q.cache=function(e){return function(){return e.apply(null,arguments)}};Q.cacheSignal=function(){return null};Q.cloneElement=
function(e,t,n){if(e==null)throw Error("The argument must be a React element, but you passed "+e+".");var r=Qb({},e.props),i=e.key;if(t!=null)for(a in t.key!==void 0&&(i=""+t.key),t)!Wb.call(t,a)||a===
"key"||a==="__self"||a==="__source"||a==="ref"&&t.ref===void 0||(r[a]=t[a]);var a=arguments.length-2;if(a===1)r.children=n;else if(1<a){for(var o=Array(a),s=0;s<a;s++)o[s]=arguments[s+2];r.children=o}
return yd(e.type,i,r)};Q.createContext=function(e){return e={$$typeof:_N,_currentValue:e,_currentValue2:e,_threadCount:0,Provider:null,Consumer:null},e.Provider=e,e.Consumer={$$typeof:NN,_context:e},e};
Q.createElement=function(e,t,n){var r,i={},a=null;if(t!=null)for(r in t.key!==void 0&&(a=""+t.key),t)Wb.call(t,r)&&r!=="key"&&r!=="__self"&&r!=="__source"&&(i[r]=t[r]);var o=arguments.length-2;if(o===
1)i.children=n;else if(1<o){for(var s=Array(o),l=0;l<o;l++)s[l]=arguments[l+2];i.children=s}if(e&&e.defaultProps)for(r in o=e.defaultProps,o)i[r]===void 0&&(i[r]=o[r]);return yd(e,a,i)};Q.createRef=function(){
return{current:null}};Q.forwardRef=function(e){return{$$typeof:RN,render:e}};Q.isValidElement=vd;Q.lazy=function(e){return{$$typeof:Xb,_payload:{_status:-1,_result:e},_init:PN}};Q.memo=function(e,t){return{
$$typeof:ON,type:e,compare:t===void 0?null:t}};Q.startTransition=ey;Q.unstable_useCacheRefresh=function(){return ke.H.useCacheRefresh()};Q.use=function(e){return ke.H.use(e)};Q.useActionState=function(e,t,n){
return ke.H.useActionState(e,t,n)};Q.useCallback=function(e,t){return ke.H.useCallback(e,t)};Q.useContext=function(e){return ke.H.useContext(e)};Q.useDebugValue=function(){};Q.useDeferredValue=function(e,t){
return ke.H.useDeferredValue(e,t)};Q.useEffect=function(e,t){return ke.H.useEffect(e,t)};Q.useEffectEvent=function(e){return ke.H.useEffectEvent(e)};Q.useId=function(){return ke.H.useId()};Q.useImperativeHandle=
function(e,t,n){return ke.H.useImperativeHandle(e,t,n)};Q.useInsertionEffect=function(e,t){return ke.H.useInsertionEffect(e,t)};Q.useLayoutEffect=function(e,t){return ke.H.useLayoutEffect(e,t)};Q.useMemo=
function(e,t){return ke.H.useMemo(e,t)};Q.useOptimistic=function(e,t){return ke.H.useOptimistic(e,t)};Q.useReducer=function(e,t,n){return ke.H.useReducer(e,t,n)};Q.useRef=function(e){return ke.H.useRef(
e)};Q.useState=function(e){return ke.H.useState(e)};Q.useSyncExternalStore=function(e,t,n){return ke.H.useSyncExternalStore(e,t,n)};Q.useTransition=function(){return ke.H.useTransition()};Q.version="1\
9.3.1"});var V=Dn((W5,ry)=>{"use strict";ry.exports=ny()});var dy=Dn(Le=>{"use strict";function Md(e,t){var n=e.length;e.push(t);e:for(;0<n;){var r=n-1>>>1,i=e[r];if(0<hc(i,t))e[r]=t,e[n]=i,n=r;else break e}}function tr(e){return e.length===0?null:e[0]}function bc(e){
if(e.length===0)return null;var t=e[0],n=e.pop();if(n!==t){e[0]=n;e:for(var r=0,i=e.length,a=i>>>1;r<a;){var o=2*(r+1)-1,s=e[o],l=o+1,u=e[l];if(0>hc(s,n))l<i&&0>hc(u,s)?(e[r]=u,e[l]=n,r=l):(e[r]=s,e[o]=
n,r=o);else if(l<i&&0>hc(u,n))e[r]=u,e[l]=n,r=l;else break e}}return t}function hc(e,t){var n=e.sortIndex-t.sortIndex;return n!==0?n:e.id-t.id}Le.unstable_now=void 0;typeof performance=="object"&&typeof performance.
now=="function"?(iy=performance,Le.unstable_now=function(){return iy.now()}):(Sd=Date,ay=Sd.now(),Le.unstable_now=function(){return Sd.now()-ay});var iy,Sd,ay,Or=[],oi=[],HN=1,yn=null,Et=3,Td=!1,al=!1,
ol=!1,Cd=!1,ly=typeof setTimeout=="function"?setTimeout:null,uy=typeof clearTimeout=="function"?clearTimeout:null,oy=typeof setImmediate<"u"?setImmediate:null;function gc(e){for(var t=tr(oi);t!==null;){
if(t.callback===null)bc(oi);else if(t.startTime<=e)bc(oi),t.sortIndex=t.expirationTime,Md(Or,t);else break;t=tr(oi)}}function kd(e){if(ol=!1,gc(e),!al)if(tr(Or)!==null)al=!0,mo||(mo=!0,fo());else{var t=tr(
oi);t!==null&&Nd(kd,t.startTime-e)}}var mo=!1,sl=-1,cy=5,xy=-1;function fy(){return Cd?!0:!(Le.unstable_now()-xy<cy)}function Ed(){if(Cd=!1,mo){var e=Le.unstable_now();xy=e;var t=!0;try{e:{al=!1,ol&&(ol=
!1,uy(sl),sl=-1),Td=!0;var n=Et;try{t:{for(gc(e),yn=tr(Or);yn!==null&&!(yn.expirationTime>e&&fy());){var r=yn.callback;if(typeof r=="function"){yn.callback=null,Et=yn.priorityLevel;var i=r(yn.expirationTime<=
e);if(e=Le.unstable_now(),typeof i=="function"){yn.callback=i,gc(e),t=!0;break t}yn===tr(Or)&&bc(Or),gc(e)}else bc(Or);yn=tr(Or)}if(yn!==null)t=!0;else{var a=tr(oi);a!==null&&Nd(kd,a.startTime-e),t=!1}}
break e}finally{yn=null,Et=n,Td=!1}t=void 0}}finally{t?fo():mo=!1}}}var fo;typeof oy=="function"?fo=function(){oy(Ed)}:typeof MessageChannel<"u"?(wd=new MessageChannel,sy=wd.port2,wd.port1.onmessage=Ed,
fo=function(){sy.postMessage(null)}):fo=function(){ly(Ed,0)};var wd,sy;function Nd(e,t){sl=ly(function(){e(Le.unstable_now())},t)}Le.unstable_IdlePriority=5;Le.unstable_ImmediatePriority=1;Le.unstable_LowPriority=
4;Le.unstable_NormalPriority=3;Le.unstable_Profiling=null;Le.unstable_UserBlockingPriority=2;Le.unstable_cancelCallback=function(e){e.callback=null};Le.unstable_forceFrameRate=function(e){0>e||125<e?console.
error("forceFrameRate takes a positive int between 0 and 125, forcing frame rates higher than 125 fps is not supported"):cy=0<e?Math.floor(1e3/e):5};Le.unstable_getCurrentPriorityLevel=function(){return Et};
Le.unstable_next=function(e){switch(Et){case 1:case 2:case 3:var t=3;break;default:t=Et}var n=Et;Et=t;try{return e()}finally{Et=n}};Le.unstable_requestPaint=function(){Cd=!0};Le.unstable_runWithPriority=
function(e,t){switch(e){case 1:case 2:case 3:case 4:case 5:break;default:e=3}var n=Et;Et=e;try{return t()}finally{Et=n}};Le.unstable_scheduleCallback=function(e,t,n){var r=Le.unstable_now();switch(typeof n==
"object"&&n!==null?(n=n.delay,n=typeof n=="number"&&0<n?r+n:r):n=r,e){case 1:var i=-1;break;case 2:i=250;break;case 5:i=1073741823;break;case 4:i=1e4;break;default:i=5e3}return i=n+i,e={id:HN++,callback:t,
priorityLevel:e,startTime:n,expirationTime:i,sortIndex:-1},n>r?(e.sortIndex=n,Md(oi,e),tr(Or)===null&&e===tr(oi)&&(ol?(uy(sl),sl=-1):ol=!0,Nd(kd,n-r))):(e.sortIndex=i,Md(Or,e),al||Td||(al=!0,mo||(mo=!0,
fo()))),e};Le.unstable_shouldYield=fy;Le.unstable_wrapCallback=function(e){var t=Et;return function(){var n=Et;Et=t;try{return e.apply(this,arguments)}finally{Et=n}}}});var py=Dn((t6,my)=>{"use strict";my.exports=dy()});var by=Dn(wt=>{"use strict";var GN=V();function gy(e){var t="https://react.dev/errors/"+e;if(1<arguments.length){t+="?args[]="+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+="&\
args[]="+encodeURIComponent(arguments[n])}return"Minified React error #"+e+"; visit "+t+" for the full message or use the non-minified dev environment for full errors and additional helpful warnings."}
function si(){}var At={d:{f:si,r:function(){throw Error(gy(522))},D:si,C:si,L:si,m:si,X:si,S:si,M:si},p:0,findDOMNode:null},FN=Symbol.for("react.portal"),jN=Symbol.for("react.recoverable"),hy=Symbol.for(
"react.optimistic_key");function VN(e,t,n){var r=3<arguments.length&&arguments[3]!==void 0?arguments[3]:null;return{$$typeof:FN,key:r==null?null:r===hy?hy:""+r,children:e,containerInfo:t,implementation:n}}
var ll=GN.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE;function yc(e,t){if(e==="font")return"";if(typeof t=="string")return t==="use-credentials"?t:""}wt.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=
At;wt.browser=function(e){return{$$typeof:jN,_reason:e}};wt.createPortal=function(e,t){var n=2<arguments.length&&arguments[2]!==void 0?arguments[2]:null;if(!t||t.nodeType!==1&&t.nodeType!==9&&t.nodeType!==
11)throw Error(gy(299));return VN(e,t,null,n)};wt.flushSync=function(e){var t=ll.T,n=At.p;try{if(ll.T=null,At.p=2,e)return e()}finally{ll.T=t,At.p=n,At.d.f()}};wt.preconnect=function(e,t){typeof e=="s\
tring"&&(t?(t=t.crossOrigin,t=typeof t=="string"?t==="use-credentials"?t:"":void 0):t=null,At.d.C(e,t))};wt.prefetchDNS=function(e){typeof e=="string"&&At.d.D(e)};wt.preinit=function(e,t){if(typeof e==
"string"&&t&&typeof t.as=="string"){var n=t.as,r=yc(n,t.crossOrigin),i=typeof t.integrity=="string"?t.integrity:void 0,a=typeof t.fetchPriority=="string"?t.fetchPriority:void 0;n==="style"?At.d.S(e,typeof t.
precedence=="string"?t.precedence:void 0,{crossOrigin:r,integrity:i,fetchPriority:a}):n==="script"&&At.d.X(e,{crossOrigin:r,integrity:i,fetchPriority:a,nonce:typeof t.nonce=="string"?t.nonce:void 0})}};
wt.preinitModule=function(e,t){if(typeof e=="string")if(typeof t=="object"&&t!==null){if(t.as==null||t.as==="script"){var n=yc(t.as,t.crossOrigin);At.d.M(e,{crossOrigin:n,integrity:typeof t.integrity==
"string"?t.integrity:void 0,nonce:typeof t.nonce=="string"?t.nonce:void 0,fetchPriority:typeof t.fetchPriority=="string"?t.fetchPriority:void 0})}}else t==null&&At.d.M(e)};wt.preload=function(e,t){if(typeof e==
"string"&&typeof t=="object"&&t!==null&&typeof t.as=="string"){var n=t.as,r=yc(n,t.crossOrigin);At.d.L(e,n,{crossOrigin:r,integrity:typeof t.integrity=="string"?t.integrity:void 0,nonce:typeof t.nonce==
"string"?t.nonce:void 0,type:typeof t.type=="string"?t.type:void 0,fetchPriority:typeof t.fetchPriority=="string"?t.fetchPriority:void 0,referrerPolicy:typeof t.referrerPolicy=="string"?t.referrerPolicy:
void 0,imageSrcSet:typeof t.imageSrcSet=="string"?t.imageSrcSet:void 0,imageSizes:typeof t.imageSizes=="string"?t.imageSizes:void 0,media:typeof t.media=="string"?t.media:void 0})}};wt.preloadModule=function(e,t){
if(typeof e=="string")if(t){var n=yc(t.as,t.crossOrigin);At.d.m(e,{as:typeof t.as=="string"&&t.as!=="script"?t.as:void 0,crossOrigin:n,integrity:typeof t.integrity=="string"?t.integrity:void 0,nonce:typeof t.
nonce=="string"?t.nonce:void 0,fetchPriority:typeof t.fetchPriority=="string"?t.fetchPriority:void 0})}else At.d.m(e)};wt.requestFormReset=function(e){At.d.r(e)};wt.unstable_batchedUpdates=function(e,t){
return e(t)};wt.useFormState=function(e,t,n){return ll.H.useFormState(e,t,n)};wt.useFormStatus=function(){return ll.H.useHostTransitionStatus()};wt.version="19.3.1"});var _d=Dn((r6,vy)=>{"use strict";function yy(){if(!(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__>"u"||typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE!="function"))try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(yy)}catch(e){
console.error(e)}}yy(),vy.exports=by()});var ow=Dn(ef=>{"use strict";var Je=py(),a2=V(),YN=_d();function _(e){var t="https://react.dev/errors/"+e;if(1<arguments.length){t+="?args[]="+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)
t+="&args[]="+encodeURIComponent(arguments[n])}return"Minified React error #"+e+"; visit "+t+" for the full message or use the non-minified dev environment for full errors and additional helpful warni\
ngs."}function o2(e){return!(!e||e.nodeType!==1&&e.nodeType!==9&&e.nodeType!==11)}function Kl(e){for(var t=e,n=t;n&&!n.alternate;)t=n,(t.flags&4098)!==0&&(e=t.return),n=t.return;for(;t.return;)t=t.return;
return t.tag===3?e:null}function s2(e){if(e.tag===13){var t=e.memoizedState;if(t===null&&(e=e.alternate,e!==null&&(t=e.memoizedState)),t!==null)return t.dehydrated}return null}function l2(e){if(e.tag===
31){var t=e.memoizedState;if(t===null&&(e=e.alternate,e!==null&&(t=e.memoizedState)),t!==null)return t.dehydrated}return null}function Sy(e){if(Kl(e)!==e)throw Error(_(188))}function $N(e){var t=e.alternate;
if(!t){if(t=Kl(e),t===null)throw Error(_(188));return t!==e?null:e}for(var n=e,r=t;;){var i=n.return;if(i===null)break;var a=i.alternate;if(a===null){if(r=i.return,r!==null){n=r;continue}break}if(i.child===
a.child){for(a=i.child;a;){if(a===n)return Sy(i),e;if(a===r)return Sy(i),t;a=a.sibling}throw Error(_(188))}if(n.return!==r.return)n=i,r=a;else{for(var o=!1,s=i.child;s;){if(s===n){o=!0,n=i,r=a;break}if(s===
r){o=!0,r=i,n=a;break}s=s.sibling}if(!o){for(s=a.child;s;){if(s===n){o=!0,n=a,r=i;break}if(s===r){o=!0,r=a,n=i;break}s=s.sibling}if(!o)throw Error(_(189))}}if(n.alternate!==r)throw Error(_(190))}if(n.
tag!==3)throw Error(_(188));return n.stateNode.current===n?e:t}function u2(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e;for(e=e.child;e!==null;){if(t=u2(e),t!==null)return t;e=e.sibling}return null}
function Xt(e,t,n,r,i,a){for(;e!==null;){if((e.tag===5||e.tag===27||e.tag===6)&&n(e,r,i,a)||(e.tag!==22||e.memoizedState===null)&&(t||e.tag!==5&&e.tag!==27)&&Xt(e.child,t,n,r,i,a))return!0;e=e.sibling}
return!1}function Ta(e){for(e=e.return;e!==null;){if(e.tag===3||e.tag===5||e.tag===27)return e;e=e.return}return null}function Ey(e){var t=!1;for(e=e.return;e!==null&&(e.tag===4&&(t=!0),!(e.tag===3||e.
tag===5||e.tag===27));)e=e.return;return t}function c2(e){var t=[null,null],n=Ta(e);return n===null||x2(t,e,n.child,{foundSelf:!1}),t}function x2(e,t,n,r){for(;n!==null;){if(n===t)r.foundSelf=!0;else if(n.
tag===5||n.tag===27||n.tag===6){if(r.foundSelf)return e[1]=n,!0;e[0]=n}else if((n.tag!==22||n.memoizedState===null)&&x2(e,t,n.child,r))return!0;n=n.sibling}return!1}function Ze(e){switch(e.tag){case 5:case 27:case 6:
return e.stateNode;case 3:return e.stateNode.containerInfo;default:throw Error(_(559))}}var So=null,sm=null;function XN(e,t,n){return e===n?!0:e===t?(So=e,!0):!1}function KN(e,t,n){return e===n?(sm=e,
!1):e===t?(sm!==null&&(So=e),!0):!1}function wy(e){if(e===null)return null;do e=e===null?null:e.return;while(e&&e.tag!==5&&e.tag!==27&&e.tag!==3);return e||null}function lm(e,t,n){for(var r=0,i=e;i;i=
n(i))r++;i=0;for(var a=t;a;a=n(a))i++;for(;0<r-i;)e=n(e),r--;for(;0<i-r;)t=n(t),i--;for(;r--;){if(e===t||t!==null&&e===t.alternate)return e;e=n(e),t=n(t)}return null}var Me=Object.assign,QN=Symbol.for(
"react.element"),vc=Symbol.for("react.transitional.element"),pl=Symbol.for("react.portal"),Eo=Symbol.for("react.fragment"),f2=Symbol.for("react.strict_mode"),um=Symbol.for("react.profiler"),d2=Symbol.
for("react.consumer"),sr=Symbol.for("react.context"),b1=Symbol.for("react.forward_ref"),cm=Symbol.for("react.suspense"),xm=Symbol.for("react.suspense_list"),y1=Symbol.for("react.memo"),xi=Symbol.for("\
react.lazy"),fm=Symbol.for("react.activity"),ZN=Symbol.for("react.legacy_hidden"),JN=Symbol.for("react.memo_cache_sentinel"),dm=Symbol.for("react.view_transition"),WN=Symbol.for("react.recoverable"),My=Symbol.
iterator;function ul(e){return e===null||typeof e!="object"?null:(e=My&&e[My]||e["@@iterator"],typeof e=="function"?e:null)}var e3=Symbol.for("react.client.reference");function mm(e){if(e==null)return null;
if(typeof e=="function")return e.$$typeof===e3?null:e.displayName||e.name||null;if(typeof e=="string")return e;switch(e){case Eo:return"Fragment";case um:return"Profiler";case f2:return"StrictMode";case cm:
return"Suspense";case xm:return"SuspenseList";case fm:return"Activity";case dm:return"ViewTransition"}if(typeof e=="object")switch(e.$$typeof){case pl:return"Portal";case sr:return e.displayName||"Con\
text";case d2:return(e._context.displayName||"Context")+".Consumer";case b1:var t=e.render;return e=e.displayName,e||(e=t.displayName||t.name||"",e=e!==""?"ForwardRef("+e+")":"ForwardRef"),e;case y1:return t=
e.displayName||null,t!==null?t:mm(e.type)||"Memo";case xi:t=e._payload,e=e._init;try{return mm(e(t))}catch{}}return null}var hl=Array.isArray,X=a2.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,
fe=YN.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,fa={pending:!1,data:null,method:null,action:null},pm=[],wo=-1;function mr(e){return{current:e}}function dt(e){0>wo||(e.current=pm[wo],
pm[wo]=null,wo--)}function Re(e,t){wo++,pm[wo]=e.current,e.current=t}var xr=mr(null),ql=mr(null),vi=mr(null),ox=mr(null);function sx(e,t){switch(Re(vi,t),Re(ql,e),Re(xr,null),t.nodeType){case 9:case 11:
e=(e=t.documentElement)&&(e=e.namespaceURI)?Uv(e):0;break;default:if(e=t.tagName,t=t.namespaceURI)t=Uv(t),e=DE(t,e);else switch(e){case"svg":e=1;break;case"math":e=2;break;default:e=0}}dt(xr),Re(xr,e)}
function Fo(){dt(xr),dt(ql),dt(vi)}function hm(e){var t=e.memoizedState;t!==null&&(Wo._currentValue=t.memoizedState,Re(ox,e)),t=xr.current;var n=DE(t,e.type);t!==n&&(Re(ql,e),Re(xr,n))}function lx(e){
ql.current===e&&(dt(xr),dt(ql)),ox.current===e&&(dt(ox),Wo._currentValue=fa)}var Rd,Ty;function ui(e){if(Rd===void 0)try{throw Error()}catch(n){var t=n.stack.trim().match(/\n( *(at )?)/);Rd=t&&t[1]||"",
Ty=-1<n.stack.indexOf(`
    at`)?" (<anonymous>)":-1<n.stack.indexOf("@")?"@unknown:0:0":""}return`
`+Rd+e+Ty}var Ad=!1;function Od(e,t){if(!e||Ad)return"";Ad=!0;var n=Error.prepareStackTrace;Error.prepareStackTrace=void 0;try{var r={DetermineComponentFrameRoot:function(){try{if(t){var x=function(){
throw Error()};if(Object.defineProperty(x.prototype,"props",{set:function(){throw Error()}}),typeof Reflect=="object"&&Reflect.construct){try{Reflect.construct(x,[])}catch(m){var f=m}Reflect.construct(
e,[],x)}else{try{x.call()}catch(m){f=m}x=!1;try{var d=Object.getOwnPropertyDescriptor(e.prototype,"props");Object.defineProperty(e.prototype,"props",{configurable:!0,set:function(){throw Error()}}),x=
!0,new e}finally{x&&(d!==void 0?Object.defineProperty(e.prototype,"props",d):delete e.prototype.props)}}}else{try{throw Error()}catch(m){f=m}(x=e())&&typeof x.catch=="function"&&x.catch(function(){})}}catch(m){
if(m&&f&&typeof m.stack=="string")return[m.stack,f.stack]}return[null,null]}};r.DetermineComponentFrameRoot.displayName="DetermineComponentFrameRoot";var i=Object.getOwnPropertyDescriptor(r.DetermineComponentFrameRoot,
"name");i&&i.configurable&&Object.defineProperty(r.DetermineComponentFrameRoot,"name",{value:"DetermineComponentFrameRoot"});var a=r.DetermineComponentFrameRoot(),o=a[0],s=a[1];if(o&&s){var l=o.split(
`
`),u=s.split(`
`);for(i=r=0;r<l.length&&!l[r].includes("DetermineComponentFrameRoot");)r++;for(;i<u.length&&!u[i].includes("DetermineComponentFrameRoot");)i++;if(r===l.length||i===u.length)for(r=l.length-1,i=u.length-
1;1<=r&&0<=i&&l[r]!==u[i];)i--;for(;1<=r&&0<=i;r--,i--)if(l[r]!==u[i]){if(r!==1||i!==1)do if(r--,i--,0>i||l[r]!==u[i]){var c=`
`+l[r].replace(" at new "," at ");return e.displayName&&c.includes("<anonymous>")&&(c=c.replace("<anonymous>",e.displayName)),c}while(1<=r&&0<=i);break}}}finally{Ad=!1,Error.prepareStackTrace=n}return(n=
e?e.displayName||e.name:"")?ui(n):""}function t3(e,t){switch(e.tag){case 26:case 27:case 5:return ui(e.type);case 16:return ui("Lazy");case 13:return e.child!==t&&t!==null?ui("Suspense Fallback"):ui("\
Suspense");case 19:return ui("SuspenseList");case 0:case 15:return Od(e.type,!1);case 11:return Od(e.type.render,!1);case 1:return Od(e.type,!0);case 31:return ui("Activity");case 30:return ui("ViewTr\
ansition");default:return""}}function Cy(e){try{var t="",n=null;do t+=t3(e,n),n=e,e=e.return;while(e);return t}catch(r){return`
Error generating stack: `+r.message+`
`+r.stack}}var gm=Object.prototype.hasOwnProperty,v1=Je.unstable_scheduleCallback,qd=Je.unstable_cancelCallback,n3=Je.unstable_shouldYield,r3=Je.unstable_requestPaint,un=Je.unstable_now,i3=Je.unstable_getCurrentPriorityLevel,
m2=Je.unstable_ImmediatePriority,p2=Je.unstable_UserBlockingPriority,ux=Je.unstable_NormalPriority,a3=Je.unstable_LowPriority,h2=Je.unstable_IdlePriority,o3=Je.log,s3=Je.unstable_setDisableYieldValue,
Ql=null,cn=null;function mi(e){if(typeof o3=="function"&&s3(e),cn&&typeof cn.setStrictMode=="function")try{cn.setStrictMode(Ql,e)}catch{}}var xn=Math.clz32?Math.clz32:c3,l3=Math.log,u3=Math.LN2;function c3(e){
return e>>>=0,e===0?32:31-(l3(e)/u3|0)|0}var Sc=256,Ec=262144,wc=4194304;function sa(e){var t=e&42;if(t!==0)return t;switch(e&-e){case 1:return 1;case 2:return 2;case 4:return 4;case 8:return 8;case 16:
return 16;case 32:return 32;case 64:return 64;case 128:return 128;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:return e&-e;case 262144:case 524288:case 1048576:case 2097152:
return e&3932160;case 4194304:case 8388608:case 16777216:case 33554432:return e&62914560;case 67108864:return 67108864;case 134217728:return 134217728;case 268435456:return 268435456;case 536870912:return 536870912;case 1073741824:
return 0;default:return e}}function Dx(e,t,n){var r=e.pendingLanes;if(r===0)return 0;var i=0,a=e.suspendedLanes,o=e.pingedLanes;e=e.warmLanes;var s=r&134217727;return s!==0?(r=s&~a,r!==0?i=sa(r):(o&=s,
o!==0?i=sa(o):n||(n=s&~e,n!==0&&(i=sa(n))))):(s=r&~a,s!==0?i=sa(s):o!==0?i=sa(o):n||(n=r&~e,n!==0&&(i=sa(n)))),i===0?0:t!==0&&t!==i&&(t&a)===0&&(a=i&-i,n=t&-t,a>=n||a===32&&(n&4194048)!==0)?t:i}function Zl(e,t){
return(e.pendingLanes&~(e.suspendedLanes&~e.pingedLanes)&t)===0}function g2(e,t){(t&8)!==0&&(t|=t&32);var n=e.entangledLanes;if(n!==0)for(e=e.entanglements,n&=t;0<n;){var r=31-xn(n),i=1<<r;t|=e[r],n&=
~i}return t}function x3(e,t){switch(e){case 1:case 2:case 4:case 8:case 64:return t+250;case 16:case 32:case 128:case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:
return t+5e3;case 4194304:case 8388608:case 16777216:case 33554432:return-1;case 67108864:case 134217728:case 268435456:case 536870912:case 1073741824:return-1;default:return-1}}function b2(){var e=wc;
return wc<<=1,(wc&62914560)===0&&(wc=4194304),e}function Ld(e){for(var t=[],n=0;31>n;n++)t.push(e);return t}function Jl(e,t){e.pendingLanes|=t,t!==268435456&&(e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=
0)}function f3(e,t,n,r,i,a){var o=e.pendingLanes;e.pendingLanes=n,e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0,e.expiredLanes&=n,e.entangledLanes&=n,e.errorRecoveryDisabledLanes&=n,e.shellSuspendCounter=
0;var s=e.entanglements,l=e.expirationTimes,u=e.hiddenUpdates;for(n=o&~n;0<n;){var c=31-xn(n),x=1<<c;s[c]=0,l[c]=-1;var f=u[c];if(f!==null)for(u[c]=null,c=0;c<f.length;c++){var d=f[c];d!==null&&(d.lane&=
-536870913)}n&=~x}r!==0&&y2(e,r,0),a!==0&&i===0&&e.tag!==0&&(e.suspendedLanes|=a&~(o&~t))}function y2(e,t,n){e.pendingLanes|=t,e.suspendedLanes&=~t;var r=31-xn(t);e.entangledLanes|=t,e.entanglements[r]=
e.entanglements[r]|1073741824|n&261930}function v2(e,t){var n=e.entangledLanes|=t;for(e=e.entanglements;n;){var r=31-xn(n),i=1<<r;i&t|e[r]&t&&(e[r]|=t),n&=~i}}function S2(e,t){var n=t&-t;return n=(n&42)!==
0?1:S1(n),(n&(e.suspendedLanes|t))!==0?0:n}function S1(e){switch(e){case 2:e=1;break;case 8:e=4;break;case 32:e=16;break;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:case 4194304:case 8388608:case 16777216:case 33554432:
e=128;break;case 268435456:e=134217728;break;default:e=0}return e}function E1(e){return e&=-e,2<e?8<e?(e&134217727)!==0?32:268435456:8:2}function E2(){var e=fe.p;return e!==0?e:(e=window.event,e===void 0?
32:rw(e.type))}function ky(e,t){var n=fe.p;try{return fe.p=e,t()}finally{fe.p=n}}var Vr=Math.random().toString(36).slice(2),xt="__reactFiber$"+Vr,Kt="__reactProps$"+Vr,ns="__reactContainer$"+Vr,Ny="__\
reactEvents$"+Vr,d3="__reactListeners$"+Vr,m3="__reactHandles$"+Vr,_y="__reactResources$"+Vr,Wl="__reactMarker$"+Vr,cx="__reactLoad$"+Vr;function Ix(e){delete e[xt],delete e[Kt],delete e[d3],delete e[m3]}
function ca(e){var t;if(t=e[xt])return t;for(var n=e.parentNode;n;){if(t=n[ns]||n[xt]){if(n=t.alternate,t.child!==null||n!==null&&n.child!==null)for(e=Yv(e);e!==null;){if(n=e[xt])return n;e=Yv(e)}return t}
e=n,n=e.parentNode}return null}function rs(e){if(e=e[xt]||e[ns]){var t=e.tag;if(t===5||t===6||t===13||t===31||t===26||t===27||t===3)return e}return null}function gl(e){var t=e.tag;if(t===5||t===26||t===
27||t===6)return e.stateNode;throw Error(_(33))}function qo(e){var t=e[_y];return t||(t=e[_y]={hoistableStyles:new Map,hoistableScripts:new Map}),t}function rt(e){e[Wl]=!0}function w2(e){e[cx]=void 0}
var M2=new Set,T2={};function Ca(e,t){jo(e,t),jo(e+"Capture",t)}function jo(e,t){for(T2[e]=t,e=0;e<t.length;e++)M2.add(t[e])}var p3=RegExp("^[:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u03\
7D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD][:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00\
-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD\\-.0-9\\u00B7\\u0300-\\u036F\\u203F-\\u2040]*$"),Ry={},Ay={};function h3(e){return gm.call(Ay,e)?!0:gm.call(Ry,e)?!1:p3.test(e)?Ay[e]=!0:(Ry[e]=!0,
!1)}var ce=!1;function Oy(){var e=ce;return ce=!1,e}function Hc(e,t,n){if(h3(t))if(n===null)e.removeAttribute(t);else{switch(typeof n){case"undefined":case"function":case"symbol":e.removeAttribute(t);
return;case"boolean":var r=t.toLowerCase().slice(0,5);if(r!=="data-"&&r!=="aria-"){e.removeAttribute(t);return}}e.setAttribute(t,n)}}function Mc(e,t,n){if(n===null)e.removeAttribute(t);else{switch(typeof n){case"\
undefined":case"function":case"symbol":case"boolean":e.removeAttribute(t);return}e.setAttribute(t,n)}}function qr(e,t,n,r){if(r===null)e.removeAttribute(n);else{switch(typeof r){case"undefined":case"f\
unction":case"symbol":case"boolean":e.removeAttribute(n);return}e.setAttributeNS(t,n,r)}}function an(e){switch(typeof e){case"bigint":case"boolean":case"number":case"string":case"undefined":return e;case"\
object":return e;default:return""}}function C2(e){var t=e.type;return(e=e.nodeName)&&e.toLowerCase()==="input"&&(t==="checkbox"||t==="radio")}function g3(e,t,n){var r=Object.getOwnPropertyDescriptor(e.
constructor.prototype,t);if(!e.hasOwnProperty(t)&&typeof r<"u"&&typeof r.get=="function"&&typeof r.set=="function"){var i=r.get,a=r.set;return Object.defineProperty(e,t,{configurable:!0,get:function(){
return i.call(this)},set:function(o){n=""+o,a.call(this,o)}}),Object.defineProperty(e,t,{enumerable:r.enumerable}),{getValue:function(){return n},setValue:function(o){n=""+o},stopTracking:function(){e.
_valueTracker=null,delete e[t]}}}}function bm(e){if(!e._valueTracker){var t=C2(e)?"checked":"value";e._valueTracker=g3(e,t,""+e[t])}}function k2(e){if(!e)return!1;var t=e._valueTracker;if(!t)return!0;
var n=t.getValue(),r="";return e&&(r=C2(e)?e.checked?"true":"false":e.value),e=r,e!==n?(t.setValue(e),!0):!1}var b3=/[\n"\\]/g;function Mn(e){return e.replace(b3,function(t){return"\\"+t.charCodeAt(0).
toString(16)+" "})}function ym(e,t,n,r,i,a,o,s){e.name="",o!=null&&typeof o!="function"&&typeof o!="symbol"&&typeof o!="boolean"?e.type=o:e.removeAttribute("type"),t!=null?o==="number"?(t===0&&e.value===
""||e.value!=t)&&(e.value=""+an(t)):e.value!==""+an(t)&&(e.value=""+an(t)):o!=="submit"&&o!=="reset"||e.removeAttribute("value"),t!=null?o==="number"&&e.value==t?Dd(e,an(e.value)):Dd(e,an(t)):n!=null?
Dd(e,an(n)):r!=null&&e.removeAttribute("value"),i==null&&a!=null&&(e.defaultChecked=!!a),i!=null&&(e.checked=i&&typeof i!="function"&&typeof i!="symbol"),s!=null&&typeof s!="function"&&typeof s!="symb\
ol"&&typeof s!="boolean"?e.name=""+an(s):e.removeAttribute("name")}function N2(e,t,n,r,i,a,o,s){if(a!=null&&typeof a!="function"&&typeof a!="symbol"&&typeof a!="boolean"&&(e.type=a),t!=null||n!=null){
if(!(a!=="submit"&&a!=="reset"||t!=null)){bm(e);return}n=n!=null?""+an(n):"",t=t!=null?""+an(t):n,s||t===e.value||(e.value=t),e.defaultValue=t}r=r??i,r=typeof r!="function"&&typeof r!="symbol"&&!!r,e.
checked=s?e.checked:!!r,e.defaultChecked=!!r,o!=null&&typeof o!="function"&&typeof o!="symbol"&&typeof o!="boolean"&&(e.name=o),bm(e)}function Dd(e,t){e.defaultValue!==""+t&&(e.defaultValue=""+t)}function Lo(e,t,n,r){
if(e=e.options,t){t={};for(var i=0;i<n.length;i++)t["$"+n[i]]=!0;for(n=0;n<e.length;n++)i=t.hasOwnProperty("$"+e[n].value),e[n].selected!==i&&(e[n].selected=i),i&&r&&(e[n].defaultSelected=!0)}else{for(n=
""+an(n),t=null,i=0;i<e.length;i++){if(e[i].value===n){e[i].selected=!0,r&&(e[i].defaultSelected=!0);return}t!==null||e[i].disabled||(t=e[i])}t!==null&&(t.selected=!0)}}function _2(e,t,n){if(t!=null&&
(t=""+an(t),t!==e.value&&(e.value=t),n==null)){e.defaultValue!==t&&(e.defaultValue=t);return}e.defaultValue=n!=null?""+an(n):""}function R2(e,t,n,r){if(t==null){if(r!=null){if(n!=null)throw Error(_(92));
if(hl(r)){if(1<r.length)throw Error(_(93));r=r[0]}n=r}n==null&&(n=""),t=n}n=an(t),e.defaultValue=n,r=e.textContent,r===n&&r!==""&&r!==null&&(e.value=r),bm(e)}function Vo(e,t){if(t){var n=e.firstChild;
if(n&&n===e.lastChild&&n.nodeType===3){n.nodeValue=t;return}}e.textContent=t}var y3=new Set("animationIterationCount aspectRatio borderImageOutset borderImageSlice borderImageWidth boxFlex boxFlexGrou\
p boxOrdinalGroup columnCount columns flex flexGrow flexPositive flexShrink flexNegative flexOrder gridArea gridRow gridRowEnd gridRowSpan gridRowStart gridColumn gridColumnEnd gridColumnSpan gridColu\
mnStart fontWeight lineClamp lineHeight opacity order orphans scale tabSize widows zIndex zoom fillOpacity floodOpacity stopOpacity strokeDasharray strokeDashoffset strokeMiterlimit strokeOpacity stro\
keWidth MozAnimationIterationCount MozBoxFlex MozBoxFlexGroup MozLineClamp msAnimationIterationCount msFlex msZoom msFlexGrow msFlexNegative msFlexOrder msFlexPositive msFlexShrink msGridColumn msGrid\
ColumnSpan msGridRow msGridRowSpan WebkitAnimationIterationCount WebkitBoxFlex WebKitBoxFlexGroup WebkitBoxOrdinalGroup WebkitColumnCount WebkitColumns WebkitFlex WebkitFlexGrow WebkitFlexPositive Web\
kitFlexShrink WebkitLineClamp".split(" "));function qy(e,t,n){var r=t.indexOf("--")===0;n==null||typeof n=="boolean"||n===""?r?e.setProperty(t,""):t==="float"?e.cssFloat="":e[t]="":r?e.setProperty(t,n):
typeof n!="number"||n===0||y3.has(t)?t==="float"?e.cssFloat=n:e[t]=(""+n).trim():e[t]=n+"px"}function A2(e,t,n){if(t!=null&&typeof t!="object")throw Error(_(62));if(e=e.style,n!=null){for(var r in n)!n.
hasOwnProperty(r)||t!=null&&t.hasOwnProperty(r)||(r.indexOf("--")===0?e.setProperty(r,""):r==="float"?e.cssFloat="":e[r]="",ce=!0);for(var i in t)r=t[i],t.hasOwnProperty(i)&&n[i]!==r&&(qy(e,i,r),ce=!0)}else
for(var a in t)t.hasOwnProperty(a)&&qy(e,a,t[a])}function w1(e){if(e.indexOf("-")===-1)return!1;switch(e){case"annotation-xml":case"color-profile":case"font-face":case"font-face-src":case"font-face-ur\
i":case"font-face-format":case"font-face-name":case"missing-glyph":return!1;default:return!0}}var v3=new Map([["acceptCharset","accept-charset"],["htmlFor","for"],["httpEquiv","http-equiv"],["crossOri\
gin","crossorigin"],["accentHeight","accent-height"],["alignmentBaseline","alignment-baseline"],["arabicForm","arabic-form"],["baselineShift","baseline-shift"],["capHeight","cap-height"],["clipPath","\
clip-path"],["clipRule","clip-rule"],["colorInterpolation","color-interpolation"],["colorInterpolationFilters","color-interpolation-filters"],["colorProfile","color-profile"],["colorRendering","color-\
rendering"],["dominantBaseline","dominant-baseline"],["enableBackground","enable-background"],["fillOpacity","fill-opacity"],["fillRule","fill-rule"],["floodColor","flood-color"],["floodOpacity","floo\
d-opacity"],["fontFamily","font-family"],["fontSize","font-size"],["fontSizeAdjust","font-size-adjust"],["fontStretch","font-stretch"],["fontStyle","font-style"],["fontVariant","font-variant"],["fontW\
eight","font-weight"],["glyphName","glyph-name"],["glyphOrientationHorizontal","glyph-orientation-horizontal"],["glyphOrientationVertical","glyph-orientation-vertical"],["horizAdvX","horiz-adv-x"],["h\
orizOriginX","horiz-origin-x"],["imageRendering","image-rendering"],["letterSpacing","letter-spacing"],["lightingColor","lighting-color"],["markerEnd","marker-end"],["markerMid","marker-mid"],["marker\
Start","marker-start"],["maskType","mask-type"],["overlinePosition","overline-position"],["overlineThickness","overline-thickness"],["paintOrder","paint-order"],["panose-1","panose-1"],["pointerEvents",
"pointer-events"],["renderingIntent","rendering-intent"],["shapeRendering","shape-rendering"],["stopColor","stop-color"],["stopOpacity","stop-opacity"],["strikethroughPosition","strikethrough-position"],
["strikethroughThickness","strikethrough-thickness"],["strokeDasharray","stroke-dasharray"],["strokeDashoffset","stroke-dashoffset"],["strokeLinecap","stroke-linecap"],["strokeLinejoin","stroke-linejo\
in"],["strokeMiterlimit","stroke-miterlimit"],["strokeOpacity","stroke-opacity"],["strokeWidth","stroke-width"],["textAnchor","text-anchor"],["textDecoration","text-decoration"],["textRendering","text\
-rendering"],["transformOrigin","transform-origin"],["underlinePosition","underline-position"],["underlineThickness","underline-thickness"],["unicodeBidi","unicode-bidi"],["unicodeRange","unicode-rang\
e"],["unitsPerEm","units-per-em"],["vAlphabetic","v-alphabetic"],["vHanging","v-hanging"],["vIdeographic","v-ideographic"],["vMathematical","v-mathematical"],["vectorEffect","vector-effect"],["vertAdv\
Y","vert-adv-y"],["vertOriginX","vert-origin-x"],["vertOriginY","vert-origin-y"],["wordSpacing","word-spacing"],["writingMode","writing-mode"],["xmlnsXlink","xmlns:xlink"],["xHeight","x-height"]]),S3=/^[\u0000-\u001F ]*j[\r\n\t]*a[\r\n\t]*v[\r\n\t]*a[\r\n\t]*s[\r\n\t]*c[\r\n\t]*r[\r\n\t]*i[\r\n\t]*p[\r\n\t]*t[\r\n\t]*:/i;
function Gc(e){return S3.test(""+e)?"javascript:throw new Error('React has blocked a javascript: URL as a security precaution.')":e}function lr(){}var vm=null;function M1(e){return e=e.target||e.srcElement||
window,e.correspondingUseElement&&(e=e.correspondingUseElement),e.nodeType===3?e.parentNode:e}var Mo=null,Do=null;function Ly(e){var t=rs(e);if(t&&(e=t.stateNode)){var n=e[Kt]||null;e:switch(e=t.stateNode,
t.type){case"input":if(ym(e,n.value,n.defaultValue,n.defaultValue,n.checked,n.defaultChecked,n.type,n.name),t=n.name,n.type==="radio"&&t!=null){for(n=e;n.parentNode;)n=n.parentNode;for(n=n.querySelectorAll(
'input[name="'+Mn(""+t)+'"][type="radio"]'),t=0;t<n.length;t++){var r=n[t];if(r!==e&&r.form===e.form){var i=r[Kt]||null;if(!i)throw Error(_(90));ym(r,i.value,i.defaultValue,i.defaultValue,i.checked,i.
defaultChecked,i.type,i.name)}}for(t=0;t<n.length;t++)r=n[t],r.form===e.form&&k2(r)}break e;case"textarea":_2(e,n.value,n.defaultValue);break e;case"select":t=n.value,t!=null&&Lo(e,!!n.multiple,t,!1)}}}
var Id=!1;function O2(e,t,n){if(Id)return e(t,n);Id=!0;try{var r=e(t);return r}finally{if(Id=!1,(Mo!==null||Do!==null)&&(Qx(),Mo&&(t=Mo,e=Do,Do=Mo=null,Ly(t),e)))for(t=0;t<e.length;t++)Ly(e[t])}}function Ll(e,t){
var n=e.stateNode;if(n===null)return null;var r=n[Kt]||null;if(r===null)return null;n=r[t];e:switch(t){case"onClick":case"onClickCapture":case"onDoubleClick":case"onDoubleClickCapture":case"onMouseDow\
n":case"onMouseDownCapture":case"onMouseMove":case"onMouseMoveCapture":case"onMouseUp":case"onMouseUpCapture":case"onMouseEnter":(r=!r.disabled)||(e=e.type,r=!(e==="button"||e==="input"||e==="select"||
e==="textarea")),e=!r;break e;default:e=!1}if(e)return null;if(n&&typeof n!="function")throw Error(_(231,t,typeof n));return n}var Pr=!(typeof window>"u"||typeof window.document>"u"||typeof window.document.
createElement>"u"),Sm=!1;if(Pr)try{po={},Object.defineProperty(po,"passive",{get:function(){Sm=!0}}),window.addEventListener("test",po,po),window.removeEventListener("test",po,po)}catch{Sm=!1}var po,pi=null,
T1=null,Fc=null;function q2(){if(Fc)return Fc;var e,t=T1,n=t.length,r,i="value"in pi?pi.value:pi.textContent,a=i.length;for(e=0;e<n&&t[e]===i[e];e++);var o=n-e;for(r=1;r<=o&&t[n-r]===i[a-r];r++);return Fc=
i.slice(e,1<r?1-r:void 0)}function jc(e){var t=e.keyCode;return"charCode"in e?(e=e.charCode,e===0&&t===13&&(e=13)):e=t,e===10&&(e=13),32<=e||e===13?e:0}function Tc(){return!0}function Dy(){return!1}function Dt(e){
function t(n,r,i,a,o){this._reactName=n,this._targetInst=i,this.type=r,this.nativeEvent=a,this.target=o,this.currentTarget=null;for(var s in e)e.hasOwnProperty(s)&&(n=e[s],this[s]=n?n(a):a[s]);return this.
isDefaultPrevented=(a.defaultPrevented!=null?a.defaultPrevented:a.returnValue===!1)?Tc:Dy,this.isPropagationStopped=Dy,this}return Me(t.prototype,{preventDefault:function(){this.defaultPrevented=!0;var n=this.
nativeEvent;n&&(n.preventDefault?n.preventDefault():typeof n.returnValue!="unknown"&&(n.returnValue=!1),this.isDefaultPrevented=Tc)},stopPropagation:function(){var n=this.nativeEvent;n&&(n.stopPropagation?
n.stopPropagation():typeof n.cancelBubble!="unknown"&&(n.cancelBubble=!0),this.isPropagationStopped=Tc)},persist:function(){},isPersistent:Tc}),t}var Di={eventPhase:0,bubbles:0,cancelable:0,timeStamp:function(e){
return e.timeStamp||Date.now()},defaultPrevented:0,isTrusted:0},zx=Dt(Di),eu=Me({},Di,{view:0,detail:0}),E3=Dt(eu),zd,Ud,cl,Ux=Me({},eu,{screenX:0,screenY:0,clientX:0,clientY:0,pageX:0,pageY:0,ctrlKey:0,
shiftKey:0,altKey:0,metaKey:0,getModifierState:C1,button:0,buttons:0,relatedTarget:function(e){return e.relatedTarget===void 0?e.fromElement===e.srcElement?e.toElement:e.fromElement:e.relatedTarget},movementX:function(e){
return"movementX"in e?e.movementX:(e!==cl&&(cl&&e.type==="mousemove"?(zd=e.screenX-cl.screenX,Ud=e.screenY-cl.screenY):Ud=zd=0,cl=e),zd)},movementY:function(e){return"movementY"in e?e.movementY:Ud}}),
Iy=Dt(Ux),w3=Me({},Ux,{dataTransfer:0}),M3=Dt(w3),T3=Me({},eu,{relatedTarget:0}),Pd=Dt(T3),C3=Me({},Di,{animationName:0,elapsedTime:0,pseudoElement:0}),k3=Dt(C3),N3=Me({},Di,{clipboardData:function(e){
return"clipboardData"in e?e.clipboardData:window.clipboardData}}),_3=Dt(N3),R3=Me({},Di,{data:0}),zy=Dt(R3),A3={Esc:"Escape",Spacebar:" ",Left:"ArrowLeft",Up:"ArrowUp",Right:"ArrowRight",Down:"ArrowDo\
wn",Del:"Delete",Win:"OS",Menu:"ContextMenu",Apps:"ContextMenu",Scroll:"ScrollLock",MozPrintableKey:"Unidentified"},O3={8:"Backspace",9:"Tab",12:"Clear",13:"Enter",16:"Shift",17:"Control",18:"Alt",19:"\
Pause",20:"CapsLock",27:"Escape",32:" ",33:"PageUp",34:"PageDown",35:"End",36:"Home",37:"ArrowLeft",38:"ArrowUp",39:"ArrowRight",40:"ArrowDown",45:"Insert",46:"Delete",112:"F1",113:"F2",114:"F3",115:"\
F4",116:"F5",117:"F6",118:"F7",119:"F8",120:"F9",121:"F10",122:"F11",123:"F12",144:"NumLock",145:"ScrollLock",224:"Meta"},q3={Alt:"altKey",Control:"ctrlKey",Meta:"metaKey",Shift:"shiftKey"};function L3(e){
var t=this.nativeEvent;return t.getModifierState?t.getModifierState(e):(e=q3[e])?!!t[e]:!1}function C1(){return L3}var D3=Me({},eu,{key:function(e){if(e.key){var t=A3[e.key]||e.key;if(t!=="Unidentifie\
d")return t}return e.type==="keypress"?(e=jc(e),e===13?"Enter":String.fromCharCode(e)):e.type==="keydown"||e.type==="keyup"?O3[e.keyCode]||"Unidentified":""},code:0,location:0,ctrlKey:0,shiftKey:0,altKey:0,
metaKey:0,repeat:0,locale:0,getModifierState:C1,charCode:function(e){return e.type==="keypress"?jc(e):0},keyCode:function(e){return e.type==="keydown"||e.type==="keyup"?e.keyCode:0},which:function(e){
return e.type==="keypress"?jc(e):e.type==="keydown"||e.type==="keyup"?e.keyCode:0}}),I3=Dt(D3),z3=Me({},Ux,{pointerId:0,width:0,height:0,pressure:0,tangentialPressure:0,tiltX:0,tiltY:0,twist:0,pointerType:0,
isPrimary:0}),Uy=Dt(z3),U3=Me({},Di,{submitter:0}),P3=Dt(U3),B3=Me({},eu,{touches:0,targetTouches:0,changedTouches:0,altKey:0,metaKey:0,ctrlKey:0,shiftKey:0,getModifierState:C1}),H3=Dt(B3),G3=Me({},Di,
{propertyName:0,elapsedTime:0,pseudoElement:0}),F3=Dt(G3),j3=Me({},Ux,{deltaX:function(e){return"deltaX"in e?e.deltaX:"wheelDeltaX"in e?-e.wheelDeltaX:0},deltaY:function(e){return"deltaY"in e?e.deltaY:
"wheelDeltaY"in e?-e.wheelDeltaY:"wheelDelta"in e?-e.wheelDelta:0},deltaZ:0,deltaMode:0}),V3=Dt(j3),Y3=Me({},Di,{newState:0,oldState:0,source:0}),$3=Dt(Y3),X3=[9,13,27,32],k1=Pr&&"CompositionEvent"in window,
vl=null;Pr&&"documentMode"in document&&(vl=document.documentMode);var K3=Pr&&"TextEvent"in window&&!vl,L2=Pr&&(!k1||vl&&8<vl&&11>=vl),Py=" ",By=!1;function D2(e,t){switch(e){case"keyup":return X3.indexOf(
t.keyCode)!==-1;case"keydown":return t.keyCode!==229;case"keypress":case"mousedown":case"focusout":return!0;default:return!1}}function I2(e){return e=e.detail,typeof e=="object"&&"data"in e?e.data:null}
var To=!1;function Q3(e,t){switch(e){case"compositionend":return I2(t);case"keypress":return t.which!==32?null:(By=!0,Py);case"textInput":return e=t.data,e===Py&&By?null:e;default:return null}}function Z3(e,t){
if(To)return e==="compositionend"||!k1&&D2(e,t)?(e=q2(),Fc=T1=pi=null,To=!1,e):null;switch(e){case"paste":return null;case"keypress":if(!(t.ctrlKey||t.altKey||t.metaKey)||t.ctrlKey&&t.altKey){if(t.char&&
1<t.char.length)return t.char;if(t.which)return String.fromCharCode(t.which)}return null;case"compositionend":return L2&&t.locale!=="ko"?null:t.data;default:return null}}var J3={color:!0,date:!0,datetime:!0,
"datetime-local":!0,email:!0,month:!0,number:!0,password:!0,range:!0,search:!0,tel:!0,text:!0,time:!0,url:!0,week:!0};function Hy(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t==="input"?!!J3[e.
type]:t==="textarea"}function z2(e,t,n,r){Mo?Do?Do.push(r):Do=[r]:Mo=r,t=Ox(t,"onChange"),0<t.length&&(n=new zx("onChange","change",null,n,r),e.push({event:n,listeners:t}))}var Sl=null,Dl=null;function W3(e){
OE(e,0)}function Px(e){var t=gl(e);if(k2(t))return e}function Gy(e,t){if(e==="change")return t}var U2=!1;Pr&&(Pr?(kc="oninput"in document,kc||(Bd=document.createElement("div"),Bd.setAttribute("oninput",
"return;"),kc=typeof Bd.oninput=="function"),Cc=kc):Cc=!1,U2=Cc&&(!document.documentMode||9<document.documentMode));var Cc,kc,Bd;function Fy(){Sl&&(Sl.detachEvent("onpropertychange",P2),Dl=Sl=null)}function P2(e){
if(e.propertyName==="value"&&Px(Dl)){var t=[];z2(t,Dl,e,M1(e)),O2(W3,t)}}function e4(e,t,n){e==="focusin"?(Fy(),Sl=t,Dl=n,Sl.attachEvent("onpropertychange",P2)):e==="focusout"&&Fy()}function t4(e){if(e===
"selectionchange"||e==="keyup"||e==="keydown")return Px(Dl)}function n4(e,t){if(e==="click")return Px(t)}function r4(e,t){if(e==="input"||e==="change")return Px(t)}function i4(e,t){return e===t&&(e!==
0||1/e===1/t)||e!==e&&t!==t}var dn=typeof Object.is=="function"?Object.is:i4;function Il(e,t){if(dn(e,t))return!0;if(typeof e!="object"||e===null||typeof t!="object"||t===null)return!1;var n=Object.keys(
e),r=Object.keys(t);if(n.length!==r.length)return!1;for(r=0;r<n.length;r++){var i=n[r];if(!gm.call(t,i)||!dn(e[i],t[i]))return!1}return!0}function Em(e){if(e=e||(typeof document<"u"?document:void 0),typeof e>
"u")return null;try{return e.activeElement||e.body}catch{return e.body}}function jy(e){for(;e&&e.firstChild;)e=e.firstChild;return e}function Vy(e,t){var n=jy(e);e=0;for(var r;n;){if(n.nodeType===3){if(r=
e+n.textContent.length,e<=t&&r>=t)return{node:n,offset:t-e};e=r}e:{for(;n;){if(n.nextSibling){n=n.nextSibling;break e}n=n.parentNode}n=void 0}n=jy(n)}}function B2(e,t){return e&&t?e===t?!0:e&&e.nodeType===
3?!1:t&&t.nodeType===3?B2(e,t.parentNode):"contains"in e?e.contains(t):e.compareDocumentPosition?!!(e.compareDocumentPosition(t)&16):!1:!1}function H2(e){e=e!=null&&e.ownerDocument!=null&&e.ownerDocument.
defaultView!=null?e.ownerDocument.defaultView:window;for(var t=Em(e.document);t instanceof e.HTMLIFrameElement;){try{var n=typeof t.contentWindow.location.href=="string"}catch{n=!1}if(n)e=t.contentWindow;else
break;t=Em(e.document)}return t}function N1(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t&&(t==="input"&&(e.type==="text"||e.type==="search"||e.type==="tel"||e.type==="url"||e.type==="pass\
word")||t==="textarea"||e.contentEditable==="true")}var a4=Pr&&"documentMode"in document&&11>=document.documentMode,Co=null,wm=null,El=null,Mm=!1;function Yy(e,t,n){var r=n.window===n?n.document:n.nodeType===
9?n:n.ownerDocument;Mm||Co==null||Co!==Em(r)||(r=Co,"selectionStart"in r&&N1(r)?r={start:r.selectionStart,end:r.selectionEnd}:(r=(r.ownerDocument&&r.ownerDocument.defaultView||window).getSelection(),r=
{anchorNode:r.anchorNode,anchorOffset:r.anchorOffset,focusNode:r.focusNode,focusOffset:r.focusOffset}),El&&Il(El,r)||(El=r,r=Ox(wm,"onSelect"),0<r.length&&(t=new zx("onSelect","select",null,t,n),e.push(
{event:t,listeners:r}),t.target=Co)))}function aa(e,t){var n={};return n[e.toLowerCase()]=t.toLowerCase(),n["Webkit"+e]="webkit"+t,n["Moz"+e]="moz"+t,n}var ko={animationend:aa("Animation","AnimationEn\
d"),animationiteration:aa("Animation","AnimationIteration"),animationstart:aa("Animation","AnimationStart"),transitionrun:aa("Transition","TransitionRun"),transitionstart:aa("Transition","TransitionSt\
art"),transitioncancel:aa("Transition","TransitionCancel"),transitionend:aa("Transition","TransitionEnd")},Hd={},G2={};Pr&&(G2=document.createElement("div").style,"AnimationEvent"in window||(delete ko.
animationend.animation,delete ko.animationiteration.animation,delete ko.animationstart.animation),"TransitionEvent"in window||delete ko.transitionend.transition);function ka(e){if(Hd[e])return Hd[e];if(!ko[e])
return e;var t=ko[e],n;for(n in t)if(t.hasOwnProperty(n)&&n in G2)return Hd[e]=t[n];return e}var F2=ka("animationend"),j2=ka("animationiteration"),V2=ka("animationstart"),o4=ka("transitionrun"),s4=ka(
"transitionstart"),l4=ka("transitioncancel"),Y2=ka("transitionend"),$2=new Map,Tm="abort auxClick beforeToggle cancel canPlay canPlayThrough click close contextMenu copy cut drag dragEnd dragEnter dra\
gExit dragLeave dragOver dragStart drop durationChange emptied encrypted ended error fullscreenChange fullscreenError gotPointerCapture input invalid keyDown keyPress keyUp load loadedData loadedMetad\
ata loadStart lostPointerCapture mouseDown mouseMove mouseOut mouseOver mouseUp paste pause play playing pointerCancel pointerDown pointerMove pointerOut pointerOver pointerUp progress rateChange rese\
t resize seeked seeking stalled submit suspend timeUpdate touchCancel touchEnd touchStart volumeChange scroll toggle touchMove waiting wheel".split(" ");Tm.push("scrollEnd");function Hn(e,t){$2.set(e,
t),Ca(t,[e])}var u4=0;function Br(e,t){if(e.name!=null&&e.name!=="auto")return e.name;if(t.autoName!==null)return t.autoName;e=Bn.identifierPrefix;var n=u4++;return e="_"+e+"t_"+n.toString(32)+"_",t.autoName=
e}function $y(e){if(e==null||typeof e=="string")return e;var t=null,n=Go;if(n!==null)for(var r=0;r<n.length;r++){var i=e[n[r]];if(i!=null){if(i==="none")return"none";t=t==null?i:t+(" "+i)}}return t??e.
default}function Yr(e,t){return e=$y(e),t=$y(t),t==null?e==="auto"?null:e:t==="auto"?null:t}var xx=typeof reportError=="function"?reportError:function(e){if(typeof window=="object"&&typeof window.ErrorEvent==
"function"){var t=new window.ErrorEvent("error",{bubbles:!0,cancelable:!0,message:typeof e=="object"&&e!==null&&typeof e.message=="string"?String(e.message):String(e),error:e});if(!window.dispatchEvent(
t))return}else if(typeof process=="object"&&typeof process.emit=="function"){process.emit("uncaughtException",e);return}console.error(e)},Sn=[],No=0,_1=0;function Bx(){for(var e=No,t=_1=No=0;t<e;){var n=Sn[t];
Sn[t++]=null;var r=Sn[t];Sn[t++]=null;var i=Sn[t];Sn[t++]=null;var a=Sn[t];if(Sn[t++]=null,r!==null&&i!==null){var o=r.pending;o===null?i.next=i:(i.next=o.next,o.next=i),r.pending=i}a!==0&&X2(n,i,a)}}
function Hx(e,t,n,r){Sn[No++]=e,Sn[No++]=t,Sn[No++]=n,Sn[No++]=r,_1|=r,e.lanes|=r,e=e.alternate,e!==null&&(e.lanes|=r)}function R1(e,t,n,r){return Hx(e,t,n,r),fx(e)}function Na(e,t){return Hx(e,null,null,
t),fx(e)}function X2(e,t,n){e.lanes|=n;var r=e.alternate;r!==null&&(r.lanes|=n);for(var i=!1,a=e.return;a!==null;)a.childLanes|=n,r=a.alternate,r!==null&&(r.childLanes|=n),a.tag===22&&(e=a.stateNode,e===
null||e._visibility&1||(i=!0)),e=a,a=a.return;return e.tag===3?(a=e.stateNode,i&&t!==null&&(i=31-xn(n),e=a.hiddenUpdates,r=e[i],r===null?e[i]=[t]:r.push(t),t.lane=n|536870912),a):null}function fx(e){if(50<
Ol)throw Ol=0,ex=null,Error(_(185));for(var t=e.return;t!==null;)e=t,t=e.return;return e.tag===3?e.stateNode:null}var _o={};function c4(e,t,n,r){this.tag=e,this.key=n,this.sibling=this.child=this.return=
this.stateNode=this.type=this.elementType=null,this.index=0,this.refCleanup=this.ref=null,this.pendingProps=t,this.dependencies=this.memoizedState=this.updateQueue=this.memoizedProps=null,this.mode=r,
this.subtreeFlags=this.flags=0,this.deletions=null,this.childLanes=this.lanes=0,this.alternate=null}function Yt(e,t,n,r){return new c4(e,t,n,r)}function A1(e){return e=e.prototype,!(!e||!e.isReactComponent)}
function zr(e,t){var n=e.alternate;return n===null?(n=Yt(e.tag,t,e.key,e.mode),n.elementType=e.elementType,n.type=e.type,n.stateNode=e.stateNode,n.alternate=e,e.alternate=n):(n.pendingProps=t,n.type=e.
type,n.flags=0,n.subtreeFlags=0,n.deletions=null),n.flags=e.flags&1206910976,n.childLanes=e.childLanes,n.lanes=e.lanes,n.child=e.child,n.memoizedProps=e.memoizedProps,n.memoizedState=e.memoizedState,n.
updateQueue=e.updateQueue,t=e.dependencies,n.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext},n.sibling=e.sibling,n.index=e.index,n.ref=e.ref,n.refCleanup=e.refCleanup,n}function K2(e,t){
e.flags&=1206910978;var n=e.alternate;return n===null?(e.childLanes=0,e.lanes=t,e.child=null,e.subtreeFlags=0,e.memoizedProps=null,e.memoizedState=null,e.updateQueue=null,e.dependencies=null,e.stateNode=
null):(e.childLanes=n.childLanes,e.lanes=n.lanes,e.child=n.child,e.subtreeFlags=0,e.deletions=null,e.memoizedProps=n.memoizedProps,e.memoizedState=n.memoizedState,e.updateQueue=n.updateQueue,e.type=n.
type,t=n.dependencies,e.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext}),e}function Vc(e,t,n,r,i,a){var o=0;if(r=e,typeof r=="function")A1(r)&&(o=1);else if(typeof r=="string")o=
I_(e,n,xr.current)?26:e==="html"||e==="head"||e==="body"?27:5;else e:switch(r){case fm:return e=Yt(31,n,t,i),e.elementType=fm,e.lanes=a,e;case Eo:return da(n.children,i,a,t);case f2:o=8,i|=24;break;case um:
return e=Yt(12,n,t,i|2),e.elementType=um,e.lanes=a,e;case cm:return e=Yt(13,n,t,i),e.elementType=cm,e.lanes=a,e;case xm:return e=Yt(19,n,t,i),e.elementType=xm,e.lanes=a,e;case ZN:case dm:return e=i|32,
e=Yt(30,n,t,e),e.elementType=dm,e.lanes=a,e.stateNode={autoName:null,paired:null,clones:null,ref:null},e;default:if(typeof r=="object"&&r!==null)switch(r.$$typeof){case sr:o=10;break e;case d2:o=9;break e;case b1:
o=11;break e;case y1:o=14;break e;case xi:o=16,r=null;break e}o=29,n=Error(_(130,e===null?"null":typeof e,"")),r=null}return t=Yt(o,n,t,i),t.elementType=e,t.type=r,t.lanes=a,t}function da(e,t,n,r){return e=
Yt(7,e,r,t),e.lanes=n,e}function Gd(e,t,n){return e=Yt(6,e,null,t),e.lanes=n,e}function Q2(e){var t=Yt(18,null,null,0);return t.stateNode=e,t}function Fd(e,t,n){return t=Yt(4,e.children!==null?e.children:
[],e.key,t),t.lanes=n,t.stateNode={containerInfo:e.containerInfo,pendingChildren:null,implementation:e.implementation},t}var Xy=new WeakMap;function Tn(e,t){if(typeof e=="object"&&e!==null){var n=Xy.get(
e);return n!==void 0?n:(t={value:e,source:t,stack:Cy(t)},Xy.set(e,t),t)}return{value:e,source:t,stack:Cy(t)}}var Ro=[],Ao=0,dx=null,zl=0,En=[],wn=0,Ri=null,ur=1,cr="";function Dr(e,t){Ro[Ao++]=zl,Ro[Ao++]=
dx,dx=e,zl=t}function Z2(e,t,n){En[wn++]=ur,En[wn++]=cr,En[wn++]=Ri,Ri=e;var r=ur;e=cr;var i=32-xn(r)-1;r&=~(1<<i),n+=1;var a=32-xn(t)+i;if(30<a){var o=i-i%5;a=(r&(1<<o)-1).toString(32),r>>=o,i-=o,ur=
1<<32-xn(t)+i|n<<i|r,cr=a+e}else ur=1<<a|n<<i|r,cr=e}function Gx(e){e.return!==null&&(Dr(e,1),Z2(e,1,0))}function O1(e){for(;e===dx;)dx=Ro[--Ao],Ro[Ao]=null,zl=Ro[--Ao],Ro[Ao]=null;for(;e===Ri;)Ri=En[--wn],
En[wn]=null,cr=En[--wn],En[wn]=null,ur=En[--wn],En[wn]=null}function J2(e,t){En[wn++]=ur,En[wn++]=cr,En[wn++]=Ri,ur=t.id,cr=t.overflow,Ri=e}var it=null,_e=null,re=!1,Si=null,Cn=!1,Cm=Error(_(519));function Ai(e){
var t=Error(_(418,1<arguments.length&&arguments[1]!==void 0&&arguments[1]?"text":"HTML",""));throw Ul(Tn(t,e)),Cm}function Ky(e){var t=e.stateNode,n=e.type,r=e.memoizedProps;switch(t[xt]=e,t[Kt]=r,n){case"\
dialog":oe("cancel",t),oe("close",t);break;case"iframe":case"object":case"embed":oe("load",t);break;case"video":case"audio":for(n=0;n<Gl.length;n++)oe(Gl[n],t);break;case"source":oe("error",t);break;case"\
img":case"image":case"link":oe("error",t),oe("load",t);break;case"details":oe("toggle",t);break;case"input":oe("invalid",t),N2(t,r.value,r.defaultValue,r.checked,r.defaultChecked,r.type,r.name,!0);break;case"\
select":oe("invalid",t);break;case"textarea":oe("invalid",t),R2(t,r.value,r.defaultValue,r.children)}n=r.children,typeof n!="string"&&typeof n!="number"&&typeof n!="bigint"||t.textContent===""+n||r.suppressHydrationWarning===
!0||LE(t.textContent,n)?(r.popover!=null&&(oe("beforetoggle",t),oe("toggle",t)),r.onScroll!=null&&oe("scroll",t),r.onScrollEnd!=null&&oe("scrollend",t),r.onClick!=null&&(t.onclick=lr),t=!0):t=!1,t||Ai(
e,!0)}function mx(e){for(it=e.return;it;)switch(it.tag){case 5:case 31:case 13:Cn=!1;return;case 27:case 3:Cn=!0;return;default:it=it.return}}function ho(e){if(e!==it)return!1;if(!re)return mx(e),re=!0,
!1;var t=e.tag,n;if((n=t!==3&&t!==27)&&((n=t===5)&&(n=e.type,n=!(n!=="form"&&n!=="button")||c1(e.type,e.memoizedProps)),n=!n),n&&_e&&Ai(e),mx(e),t===13){if(e=e.memoizedState,e=e!==null?e.dehydrated:null,
!e)throw Error(_(317));_e=Vv(e)}else if(t===31){if(e=e.memoizedState,e=e!==null?e.dehydrated:null,!e)throw Error(_(317));_e=Vv(e)}else t===27?(t=_e,Ii(e.type)?(e=m1,m1=null,_e=e):_e=t):_e=it?kn(e.stateNode.
nextSibling):null;return!0}function ga(){_e=it=null,re=!1}function jd(){var e=Si;return e!==null&&(jt===null?jt=e:jt.push.apply(jt,e),Si=null),e}function Ul(e){Si===null?Si=[e]:Si.push(e)}var km=mr(null),
_a=null,Ir=null;function hi(e,t,n){Re(km,t._currentValue),t._currentValue=n}function Ur(e){e._currentValue=km.current,dt(km)}function Yc(e,t,n){for(;e!==null;){var r=e.alternate;if((e.childLanes&t)!==
t?(e.childLanes|=t,r!==null&&(r.childLanes|=t)):r!==null&&(r.childLanes&t)!==t&&(r.childLanes|=t),e===n)break;e=e.return}}function Nm(e,t,n,r){var i=e.child;for(i!==null&&(i.return=e);i!==null;){var a=i.
dependencies;if(a!==null){var o=i.child;a=a.firstContext;e:for(;a!==null;){var s=a;a=i;for(var l=0;l<t.length;l++)if(s.context===t[l]){a.lanes|=n,s=a.alternate,s!==null&&(s.lanes|=n),Yc(a.return,n,e),
r||(o=null);break e}a=s.next}}else if(i.tag===18){if(o=i.return,o===null)throw Error(_(341));o.lanes|=n,a=o.alternate,a!==null&&(a.lanes|=n),Yc(o,n,e),o=null}else i.tag===13&&i.memoizedState!==null&&i.
memoizedState.dehydrated===null?(i.lanes|=n,o=i.alternate,o!==null&&(o.lanes|=n),Yc(i.return,n,e),o=i.child,o=o!==null?o.sibling:null):o=i.child;if(o!==null)o.return=i;else for(o=i;o!==null;){if(o===e){
o=null;break}if(i=o.sibling,i!==null){i.return=o.return,o=i;break}o=o.return}i=o}}function ba(e,t,n,r){e=null;for(var i=t,a=!1;i!==null;){if(!a){if((i.flags&524288)!==0)a=!0;else if((i.flags&262144)!==
0)break}if(i.tag===10){var o=i.alternate;if(o===null)throw Error(_(387));if(o=o.memoizedProps,o!==null){var s=i.type;dn(i.pendingProps.value,o.value)||(e!==null?e.push(s):e=[s])}}else if(i===ox.current){
if(o=i.alternate,o===null)throw Error(_(387));o.memoizedState.memoizedState!==i.memoizedState.memoizedState&&(e!==null?e.push(Wo):e=[Wo])}i=i.return}return e!==null&&Nm(t,e,n,r),t.flags|=262144,e!==null}
function px(e){for(e=e.firstContext;e!==null;){if(!dn(e.context._currentValue,e.memoizedValue))return!0;e=e.next}return!1}function ya(e){_a=e,Ir=null,e=e.dependencies,e!==null&&(e.firstContext=null)}function ft(e){
return W2(_a,e)}function Nc(e,t){return _a===null&&ya(e),W2(e,t)}function W2(e,t){var n=t._currentValue;if(t={context:t,memoizedValue:n,next:null},Ir===null){if(e===null)throw Error(_(308));Ir=t,e.dependencies=
{lanes:0,firstContext:t},e.flags|=524288}else Ir=Ir.next=t;return n}var x4=typeof AbortController<"u"?AbortController:function(){var e=[],t=this.signal={aborted:!1,addEventListener:function(n,r){e.push(
r)}};this.abort=function(){t.aborted=!0,e.forEach(function(n){return n()})}},f4=Je.unstable_scheduleCallback,d4=Je.unstable_NormalPriority,$e={$$typeof:sr,Consumer:null,Provider:null,_currentValue:null,
_currentValue2:null,_threadCount:0};function q1(){return{controller:new x4,data:new Map,refCount:0}}function tu(e){e.refCount--,e.refCount===0&&f4(d4,function(){e.controller.abort()})}function Qy(e,t){
if((e.pendingLanes&4194048)!==0){var n=e.transitionTypes;for(n===null&&(n=e.transitionTypes=[]),e=0;e<t.length;e++){var r=t[e];n.indexOf(r)===-1&&n.push(r)}}}var bl=null;function m4(e){var t=e.transitionTypes;
return e.transitionTypes=null,t}var wl=null,_m=0,va=0,Io=null;function p4(e,t){if(wl===null){var n=wl=[];_m=0,va=sp(),Io={status:"pending",value:void 0,then:function(r){n.push(r)}}}return _m++,t.then(
Zy,Zy),t}function Zy(){if(--_m===0&&(bl=null,wl!==null)){Io!==null&&(Io.status="fulfilled");var e=wl;wl=null,va=0,Io=null;for(var t=0;t<e.length;t++)(0,e[t])()}}function h4(e,t){var n=[],r={status:"pe\
nding",value:null,reason:null,then:function(i){n.push(i)}};return e.then(function(){r.status="fulfilled",r.value=t;for(var i=0;i<n.length;i++)(0,n[i])(t)},function(i){for(r.status="rejected",r.reason=
i,i=0;i<n.length;i++)(0,n[i])(void 0)}),r}var Jy=X.S;X.S=function(e,t){if(gE=un(),typeof t=="object"&&t!==null&&typeof t.then=="function"&&p4(e,t),bl!==null)for(var n=Qo;n!==null;)Qy(n,bl),n=n.next;if(n=
e.types,n!==null){for(var r=Qo;r!==null;)Qy(r,n),r=r.next;if(va!==0){r=bl,r===null&&(r=bl=[]);for(var i=0;i<n.length;i++){var a=n[i];r.indexOf(a)===-1&&r.push(a)}}}Jy!==null&&Jy(e,t)};var ma=mr(null);
function L1(){var e=ma.current;return e!==null?e:we.pooledCache}function $c(e,t){t===null?Re(ma,ma.current):Re(ma,t.pool)}function eS(){var e=L1();return e===null?null:{parent:$e._currentValue,pool:e}}
var is=Error(_(460)),D1=Error(_(474)),Fx=Error(_(542)),hx={then:function(){}};function Wy(e){return e=e.status,e==="fulfilled"||e==="rejected"}function tS(e,t,n){switch(n=e[n],n===void 0?e.push(t):n!==
t&&(t.then(lr,lr),t=n),t.status){case"fulfilled":return t.value;case"rejected":throw e=t.reason,tv(e),e===void 0&&!("reason"in t)?Error(_(600)):e;default:if(typeof t.status=="string")t.then(lr,lr);else{
if(e=we,e!==null&&100<e.shellSuspendCounter)throw Error(_(482));e=t,e.status="pending",e.then(function(r){if(t.status==="pending"){var i=t;i.status="fulfilled",i.value=r}},function(r){if(t.status==="p\
ending"){var i=t;i.status="rejected",i.reason=r}})}switch(t.status){case"fulfilled":return t.value;case"rejected":throw e=t.reason,tv(e),e}throw pa=t,is}}function la(e){try{var t=e._init;return t(e._payload)}catch(n){
throw n!==null&&typeof n=="object"&&typeof n.then=="function"?(pa=n,is):n}}var pa=null;function ev(){if(pa===null)throw Error(_(459));var e=pa;return pa=null,e}function tv(e){if(e===is||e===Fx)throw Error(
_(483))}var zo=null,Pl=0;function _c(e){var t=Pl;return Pl+=1,zo===null&&(zo=[]),tS(zo,e,t)}function li(e,t){t=t.props.ref,e.ref=t!==void 0?t:null}function Rc(e,t){throw t.$$typeof===QN?Error(_(525)):
(e=Object.prototype.toString.call(t),Error(_(31,e==="[object Object]"?"object with keys {"+Object.keys(t).join(", ")+"}":e)))}function nS(e){function t(p,h){if(e){var g=p.deletions;g===null?(p.deletions=
[h],p.flags|=16):g.push(h)}}function n(p,h){if(!e)return null;for(;h!==null;)t(p,h),h=h.sibling;return null}function r(p){for(var h=new Map;p!==null;)p.key===null?h.set(p.index,p):h.set(p.key,p),p=p.sibling;
return h}function i(p,h){return p=zr(p,h),p.index=0,p.sibling=null,p}function a(p,h,g){return p.index=g,e?(g=p.alternate,g!==null?(g=g.index,g<h?(p.flags|=2,h):g):(p.flags|=134217730,h)):(p.flags|=1048576,
h)}function o(p){return e&&p.alternate===null&&(p.flags|=134217730),p}function s(p,h,g,y){return h===null||h.tag!==6?(h=Gd(g,p.mode,y),h.return=p,h):(h=i(h,g),h.return=p,h)}function l(p,h,g,y){var C=g.
type;return C===Eo?(p=c(p,h,g.props.children,y,g.key),li(p,g),p):h!==null&&(h.elementType===C||typeof C=="object"&&C!==null&&C.$$typeof===xi&&la(C)===h.type)?(h=i(h,g.props),li(h,g),h.return=p,h):(h=Vc(
g.type,g.key,g.props,null,p.mode,y),li(h,g),h.return=p,h)}function u(p,h,g,y){return h===null||h.tag!==4||h.stateNode.containerInfo!==g.containerInfo||h.stateNode.implementation!==g.implementation?(h=
Fd(g,p.mode,y),h.return=p,h):(h=i(h,g.children||[]),h.return=p,h)}function c(p,h,g,y,C){return h===null||h.tag!==7?(h=da(g,p.mode,y,C),h.return=p,h):(h=i(h,g),h.return=p,h)}function x(p,h,g){if(typeof h==
"string"&&h!==""||typeof h=="number"||typeof h=="bigint")return h=Gd(""+h,p.mode,g),h.return=p,h;if(typeof h=="object"&&h!==null){switch(h.$$typeof){case vc:return g=Vc(h.type,h.key,h.props,null,p.mode,
g),li(g,h),g.return=p,g;case pl:return h=Fd(h,p.mode,g),h.return=p,h;case xi:return h=la(h),x(p,h,g)}if(hl(h)||ul(h))return h=da(h,p.mode,g,null),h.return=p,h;if(typeof h.then=="function")return x(p,_c(
h),g);if(h.$$typeof===sr)return x(p,Nc(p,h),g);Rc(p,h)}return null}function f(p,h,g,y){var C=h!==null?h.key:null;if(typeof g=="string"&&g!==""||typeof g=="number"||typeof g=="bigint")return C!==null?null:
s(p,h,""+g,y);if(typeof g=="object"&&g!==null){switch(g.$$typeof){case vc:return g.key===C?l(p,h,g,y):null;case pl:return g.key===C?u(p,h,g,y):null;case xi:return g=la(g),f(p,h,g,y)}if(hl(g)||ul(g))return C!==
null?null:c(p,h,g,y,null);if(typeof g.then=="function")return f(p,h,_c(g),y);if(g.$$typeof===sr)return f(p,h,Nc(p,g),y);Rc(p,g)}return null}function d(p,h,g,y,C){if(typeof y=="string"&&y!==""||typeof y==
"number"||typeof y=="bigint")return p=p.get(g)||null,s(h,p,""+y,C);if(typeof y=="object"&&y!==null){switch(y.$$typeof){case vc:return p=p.get(y.key===null?g:y.key)||null,l(h,p,y,C);case pl:return p=p.
get(y.key===null?g:y.key)||null,u(h,p,y,C);case xi:return y=la(y),d(p,h,g,y,C)}if(hl(y)||ul(y))return p=p.get(g)||null,c(h,p,y,C,null);if(typeof y.then=="function")return d(p,h,g,_c(y),C);if(y.$$typeof===
sr)return d(p,h,g,Nc(h,y),C);Rc(h,y)}return null}function m(p,h,g,y){for(var C=null,M=null,N=h,R=h=0,D=null;N!==null&&R<g.length;R++){N.index>R?(D=N,N=null):D=N.sibling;var w=f(p,N,g[R],y);if(w===null){
N===null&&(N=D);break}e&&N&&w.alternate===null&&t(p,N),h=a(w,h,R),M===null?C=w:M.sibling=w,M=w,N=D}if(R===g.length)return n(p,N),re&&Dr(p,R),C;if(N===null){for(;R<g.length;R++)N=x(p,g[R],y),N!==null&&
(h=a(N,h,R),M===null?C=N:M.sibling=N,M=N);return re&&Dr(p,R),C}for(N=r(N);R<g.length;R++)D=d(N,p,R,g[R],y),D!==null&&(e&&(w=D.alternate,w!==null&&N.delete(w.key===null?R:w.key)),h=a(D,h,R),M===null?C=
D:M.sibling=D,M=D);return e&&N.forEach(function(B){return t(p,B)}),re&&Dr(p,R),C}function b(p,h,g,y){if(g==null)throw Error(_(151));for(var C=null,M=null,N=h,R=h=0,D=null,w=g.next();N!==null&&!w.done;R++,
w=g.next()){N.index>R?(D=N,N=null):D=N.sibling;var B=f(p,N,w.value,y);if(B===null){N===null&&(N=D);break}e&&N&&B.alternate===null&&t(p,N),h=a(B,h,R),M===null?C=B:M.sibling=B,M=B,N=D}if(w.done)return n(
p,N),re&&Dr(p,R),C;if(N===null){for(;!w.done;R++,w=g.next())w=x(p,w.value,y),w!==null&&(h=a(w,h,R),M===null?C=w:M.sibling=w,M=w);return re&&Dr(p,R),C}for(N=r(N);!w.done;R++,w=g.next())w=d(N,p,R,w.value,
y),w!==null&&(e&&(D=w.alternate,D!==null&&N.delete(D.key===null?R:D.key)),h=a(w,h,R),M===null?C=w:M.sibling=w,M=w);return e&&N.forEach(function(J){return t(p,J)}),re&&Dr(p,R),C}function v(p,h,g,y){if(typeof g==
"object"&&g!==null&&g.type===Eo&&g.key===null&&g.props.ref===void 0&&(g=g.props.children),typeof g=="object"&&g!==null){switch(g.$$typeof){case vc:e:{for(var C=g.key;h!==null;){if(h.key===C){if(C=g.type,
C===Eo){if(h.tag===7){n(p,h.sibling),y=i(h,g.props.children),li(y,g),y.return=p,p=y;break e}}else if(h.elementType===C||typeof C=="object"&&C!==null&&C.$$typeof===xi&&la(C)===h.type){n(p,h.sibling),y=
i(h,g.props),li(y,g),y.return=p,p=y;break e}n(p,h);break}else t(p,h);h=h.sibling}g.type===Eo?(y=da(g.props.children,p.mode,y,g.key),li(y,g),y.return=p,p=y):(y=Vc(g.type,g.key,g.props,null,p.mode,y),li(
y,g),y.return=p,p=y)}return o(p);case pl:e:{for(C=g.key;h!==null;){if(h.key===C)if(h.tag===4&&h.stateNode.containerInfo===g.containerInfo&&h.stateNode.implementation===g.implementation){n(p,h.sibling),
y=i(h,g.children||[]),y.return=p,p=y;break e}else{n(p,h);break}else t(p,h);h=h.sibling}y=Fd(g,p.mode,y),y.return=p,p=y}return o(p);case xi:return g=la(g),v(p,h,g,y)}if(hl(g))return m(p,h,g,y);if(ul(g)){
if(C=ul(g),typeof C!="function")throw Error(_(150));return g=C.call(g),b(p,h,g,y)}if(typeof g.then=="function")return v(p,h,_c(g),y);if(g.$$typeof===sr)return v(p,h,Nc(p,g),y);Rc(p,g)}return typeof g==
"string"&&g!==""||typeof g=="number"||typeof g=="bigint"?(g=""+g,h!==null&&h.tag===6?(n(p,h.sibling),y=i(h,g),y.return=p,p=y):(n(p,h),y=Gd(g,p.mode,y),y.return=p,p=y),o(p)):n(p,h)}return function(p,h,g,y){
try{Pl=0;var C=v(p,h,g,y);return zo=null,C}catch(N){if(N===is||N===Fx)throw N;var M=Yt(29,N,null,p.mode);return M.lanes=y,M.return=p,M}}}var Sa=nS(!0),rS=nS(!1),fi=!1;function I1(e){e.updateQueue={baseState:e.
memoizedState,firstBaseUpdate:null,lastBaseUpdate:null,shared:{pending:null,lanes:0,hiddenCallbacks:null},callbacks:null}}function Rm(e,t){e=e.updateQueue,t.updateQueue===e&&(t.updateQueue={baseState:e.
baseState,firstBaseUpdate:e.firstBaseUpdate,lastBaseUpdate:e.lastBaseUpdate,shared:e.shared,callbacks:null})}function Ei(e){return{lane:e,tag:0,payload:null,callback:null,next:null}}function wi(e,t,n){
var r=e.updateQueue;if(r===null)return null;if(r=r.shared,(xe&2)!==0){var i=r.pending;return i===null?t.next=t:(t.next=i.next,i.next=t),r.pending=t,t=fx(e),X2(e,null,n),t}return Hx(e,r,t,n),fx(e)}function Ml(e,t,n){
if(t=t.updateQueue,t!==null&&(t=t.shared,(n&4194048)!==0)){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,v2(e,n)}}function Vd(e,t){var n=e.updateQueue,r=e.alternate;if(r!==null&&(r=r.updateQueue,n===
r)){var i=null,a=null;if(n=n.firstBaseUpdate,n!==null){do{var o={lane:n.lane,tag:n.tag,payload:n.payload,callback:null,next:null};a===null?i=a=o:a=a.next=o,n=n.next}while(n!==null);a===null?i=a=t:a=a.
next=t}else i=a=t;n={baseState:r.baseState,firstBaseUpdate:i,lastBaseUpdate:a,shared:r.shared,callbacks:r.callbacks},e.updateQueue=n;return}e=n.lastBaseUpdate,e===null?n.firstBaseUpdate=t:e.next=t,n.lastBaseUpdate=
t}var Am=!1;function Tl(){if(Am){var e=Io;if(e!==null)throw e}}function Cl(e,t,n,r){Am=!1;var i=e.updateQueue;fi=!1;var a=i.firstBaseUpdate,o=i.lastBaseUpdate,s=i.shared.pending;if(s!==null){i.shared.
pending=null;var l=s,u=l.next;l.next=null,o===null?a=u:o.next=u,o=l;var c=e.alternate;c!==null&&(c=c.updateQueue,s=c.lastBaseUpdate,s!==o&&(s===null?c.firstBaseUpdate=u:s.next=u,c.lastBaseUpdate=l))}if(a!==
null){var x=i.baseState;o=0,c=u=l=null,s=a;do{var f=s.lane&-536870913,d=f!==s.lane;if(d?(le&f)===f:(r&f)===f){f!==0&&f===va&&(Am=!0),c!==null&&(c=c.next={lane:0,tag:s.tag,payload:s.payload,callback:null,
next:null});e:{var m=e,b=s;f=t;var v=n;switch(b.tag){case 1:if(m=b.payload,typeof m=="function"){x=m.call(v,x,f);break e}x=m;break e;case 3:m.flags=m.flags&-65537|128;case 0:if(m=b.payload,f=typeof m==
"function"?m.call(v,x,f):m,f==null)break e;x=Me({},x,f);break e;case 2:fi=!0}}f=s.callback,f!==null&&(e.flags|=64,d&&(e.flags|=8192),d=i.callbacks,d===null?i.callbacks=[f]:d.push(f))}else d={lane:f,tag:s.
tag,payload:s.payload,callback:s.callback,next:null},c===null?(u=c=d,l=x):c=c.next=d,o|=f;if(s=s.next,s===null){if(s=i.shared.pending,s===null)break;d=s,s=d.next,d.next=null,i.lastBaseUpdate=d,i.shared.
pending=null}}while(!0);c===null&&(l=x),i.baseState=l,i.firstBaseUpdate=u,i.lastBaseUpdate=c,a===null&&(i.shared.lanes=0),Li|=o,e.lanes=o,e.memoizedState=x}}function iS(e,t){if(typeof e!="function")throw Error(
_(191,e));e.call(t)}function aS(e,t){var n=e.callbacks;if(n!==null)for(e.callbacks=null,e=0;e<n.length;e++)iS(n[e],t)}var Oi=mr(null),gx=mr(0);function nv(e,t){e=jr,Re(gx,e),Re(Oi,t),jr=e|t.baseLanes}
function Om(){Re(gx,jr),Re(Oi,Oi.current)}function z1(){jr=gx.current,dt(Oi),dt(gx)}var ht=mr(null),Mt=null;function Mi(e){var t=e.alternate;Re(mt,mt.current&1),Re(ht,e),Mt===null&&(t===null||Oi.current!==
null||t.memoizedState!==null)&&(Mt=e)}function qm(e){Re(mt,mt.current),Re(ht,e),Mt===null&&(Mt=e)}function oS(e){e.tag===22?(Re(mt,mt.current),Re(ht,e),Mt===null&&(Mt=e)):Ti()}function Ti(){Re(mt,mt.current),
Re(ht,ht.current)}function on(e){dt(ht),Mt===e&&(Mt=null),dt(mt)}var mt=mr(0);function Bl(e,t){Re(ht,ht.current),Re(mt,t)}function U1(e){dt(mt),dt(ht),Mt===e&&(Mt=null)}function bx(e){for(var t=e;t!==
null;){if(t.tag===13){var n=t.memoizedState;if(n!==null&&(n=n.dehydrated,n===null||d1(n)||xp(n)))return t}else if(t.tag===19&&t.memoizedProps.revealOrder!=="independent"){if((t.flags&128)!==0)return t}else if(t.
child!==null){t.child.return=t,t=t.child;continue}if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return null;t=t.return}t.sibling.return=t.return,t=t.sibling}return null}var Hr=0,
ee=null,Ee=null,Ye=null,yx=!1,Uo=!1,Ea=!1,vx=0,Hl=0,Po=null,g4=0;function Be(){throw Error(_(321))}function P1(e,t){if(t===null)return!1;for(var n=0;n<t.length&&n<e.length;n++)if(!dn(e[n],t[n]))return!1;
return!0}function B1(e,t,n,r,i,a){return Hr=a,ee=t,t.memoizedState=null,t.updateQueue=null,t.lanes=0,X.H=e===null||e.memoizedState===null?zS:US,Ea=!1,a=n(r,i),Ea=!1,Uo&&(a=lS(t,n,r,i)),sS(e),a}function sS(e){
X.H=Sx;var t=Ee!==null&&Ee.next!==null;if(Hr=0,Ye=Ee=ee=null,yx=!1,Hl=0,Po=null,t)throw Error(_(300));e===null||Xe||(e=e.dependencies,e!==null&&px(e)&&(Xe=!0))}function lS(e,t,n,r){ee=e;var i=0;do{if(Uo&&
(Po=null),Hl=0,Uo=!1,25<=i)throw Error(_(301));if(i+=1,Ye=Ee=null,e.updateQueue!=null){var a=e.updateQueue;a.lastEffect=null,a.events=null,a.stores=null,a.memoCache!=null&&(a.memoCache.index=0)}X.H=T4,
a=t(n,r)}while(Uo);return a}function b4(){var e=X.H,t=e.useState()[0];return t=typeof t.then=="function"?nu(t):t,e=e.useState()[0],(Ee!==null?Ee.memoizedState:null)!==e&&(ee.flags|=1024),t}function H1(){
var e=vx!==0;return vx=0,e}function G1(e,t,n){t.updateQueue=e.updateQueue,t.flags&=-2053,e.lanes&=~n}function F1(e){if(yx){for(e=e.memoizedState;e!==null;){var t=e.queue;t!==null&&(t.pending=null),e=e.
next}yx=!1}Hr=0,Ye=Ee=ee=null,Uo=!1,Hl=vx=0,Po=null}function Lt(){var e={memoizedState:null,baseState:null,baseQueue:null,queue:null,next:null};return Ye===null?ee.memoizedState=Ye=e:Ye=Ye.next=e,Ye}function je(){
if(Ee===null){var e=ee.alternate;e=e!==null?e.memoizedState:null}else e=Ee.next;var t=Ye===null?ee.memoizedState:Ye.next;if(t!==null)Ye=t,Ee=e;else{if(e===null)throw ee.alternate===null?Error(_(467)):
Error(_(310));Ee=e,e={memoizedState:Ee.memoizedState,baseState:Ee.baseState,baseQueue:Ee.baseQueue,queue:Ee.queue,next:null},Ye===null?ee.memoizedState=Ye=e:Ye=Ye.next=e}return Ye}function jx(){return{
lastEffect:null,events:null,stores:null,memoCache:null}}function nu(e){var t=Hl;return Hl+=1,Po===null&&(Po=[]),e=tS(Po,e,t),t=ee,(Ye===null?t.memoizedState:Ye.next)===null&&(t=t.alternate,X.H=t===null||
t.memoizedState===null?zS:US),e}function Vx(e){if(e!==null&&typeof e=="object"){if(typeof e.then=="function")return nu(e);if(e.$$typeof===WN)return;if(e.$$typeof===sr)return ft(e)}throw Error(_(438,String(
e)))}function j1(e){var t=null,n=ee.updateQueue;if(n!==null&&(t=n.memoCache),t==null){var r=ee.alternate;r!==null&&(r=r.updateQueue,r!==null&&(r=r.memoCache,r!=null&&(t={data:r.data.map(function(i){return i.
slice()}),index:0})))}if(t==null&&(t={data:[],index:0}),n===null&&(n=jx(),ee.updateQueue=n),n.memoCache=t,n=t.data[t.index],n===void 0)for(n=t.data[t.index]=Array(e),r=0;r<e;r++)n[r]=JN;return t.index++,
n}function Gr(e,t){return typeof t=="function"?t(e):t}function Xc(e){var t=je();return V1(t,Ee,e)}function V1(e,t,n){var r=e.queue;if(r===null)throw Error(_(311));r.lastRenderedReducer=n;var i=e.baseQueue,
a=r.pending;if(a!==null){if(i!==null){var o=i.next;i.next=a.next,a.next=o}t.baseQueue=i=a,r.pending=null}if(a=e.baseState,i===null)e.memoizedState=a;else{t=i.next;var s=o=null,l=null,u=t,c=!1;do{var x=u.
lane&-536870913;if(x!==u.lane?(le&x)===x:(Hr&x)===x){var f=u.revertLane;if(f===0)l!==null&&(l=l.next={lane:0,revertLane:0,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,
next:null}),x===va&&(c=!0);else if((Hr&f)===f){u=u.next,f===va&&(c=!0);continue}else x={lane:0,revertLane:u.revertLane,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,
next:null},l===null?(s=l=x,o=a):l=l.next=x,ee.lanes|=f,Li|=f;x=u.action,Ea&&n(a,x),a=u.hasEagerState?u.eagerState:n(a,x)}else f={lane:x,revertLane:u.revertLane,gesture:u.gesture,action:u.action,hasEagerState:u.
hasEagerState,eagerState:u.eagerState,next:null},l===null?(s=l=f,o=a):l=l.next=f,ee.lanes|=x,Li|=x;u=u.next}while(u!==null&&u!==t);if(l===null?o=a:l.next=s,!dn(a,e.memoizedState)&&(Xe=!0,c&&(n=Io,n!==
null)))throw n;e.memoizedState=a,e.baseState=o,e.baseQueue=l,r.lastRenderedState=a}return i===null&&(r.lanes=0),[e.memoizedState,r.dispatch]}function Yd(e){var t=je(),n=t.queue;if(n===null)throw Error(
_(311));n.lastRenderedReducer=e;var r=n.dispatch,i=n.pending,a=t.memoizedState;if(i!==null){n.pending=null;var o=i=i.next;do a=e(a,o.action),o=o.next;while(o!==i);dn(a,t.memoizedState)||(Xe=!0),t.memoizedState=
a,t.baseQueue===null&&(t.baseState=a),n.lastRenderedState=a}return[a,r]}function uS(e,t,n){var r=ee,i=je(),a=re;if(a){if(n===void 0)throw Error(_(407));n=n()}else n=t();var o=!dn((Ee||i).memoizedState,
n);if(o&&(i.memoizedState=n,Xe=!0),i=i.queue,Y1(fS.bind(null,r,i,e),[e]),e=i.getSnapshot!==t||o||Ye!==null&&(Ye.memoizedState.tag&1)!==0,Yo(e?9:8,{destroy:void 0},xS.bind(null,r,i,n,t),null),e){if(r.flags|=
2048,we===null)throw Error(_(349));a||(Hr&127)!==0||cS(r,t,n)}return n}function cS(e,t,n){e.flags|=16384,e={getSnapshot:t,value:n},t=ee.updateQueue,t===null?(t=jx(),ee.updateQueue=t,t.stores=[e]):(n=t.
stores,n===null?t.stores=[e]:n.push(e))}function xS(e,t,n,r){t.value=n,t.getSnapshot=r,dS(t)&&mS(e)}function fS(e,t,n){return n(function(){dS(t)&&mS(e)})}function dS(e){var t=e.getSnapshot;e=e.value;try{
var n=t();return!dn(e,n)}catch{return!0}}function mS(e){var t=Na(e,2);t!==null&&$t(t,e,2)}function Lm(e){var t=Lt();if(typeof e=="function"){var n=e;if(e=n(),Ea){mi(!0);try{n()}finally{mi(!1)}}}return t.
memoizedState=t.baseState=e,t.queue={pending:null,lanes:0,dispatch:null,lastRenderedReducer:Gr,lastRenderedState:e},t}function pS(e,t,n,r){return e.baseState=n,V1(e,Ee,typeof r=="function"?r:Gr)}function y4(e,t,n,r,i){
if($x(e))throw Error(_(485));if(e=t.action,e!==null){var a={payload:i,action:e,next:null,isTransition:!0,status:"pending",value:null,reason:null,listeners:[],then:function(o){a.listeners.push(o)}};X.T!==
null?n(!0):a.isTransition=!1,r(a),n=t.pending,n===null?(a.next=t.pending=a,hS(t,a)):(a.next=n.next,t.pending=n.next=a)}}function hS(e,t){var n=t.action,r=t.payload,i=e.state;if(t.isTransition){var a=X.
T,o={};o.types=a!==null?a.types:null,X.T=o;try{var s=n(i,r),l=X.S;l!==null&&l(o,s),rv(e,t,s)}catch(u){Dm(e,t,u)}finally{a!==null&&o.types!==null&&(a.types=o.types),X.T=a}}else try{a=n(i,r),rv(e,t,a)}catch(u){
Dm(e,t,u)}}function rv(e,t,n){n!==null&&typeof n=="object"&&typeof n.then=="function"?n.then(function(r){iv(e,t,r)},function(r){return Dm(e,t,r)}):iv(e,t,n)}function iv(e,t,n){t.status="fulfilled",t.value=
n,gS(t),e.state=n,t=e.pending,t!==null&&(n=t.next,n===t?e.pending=null:(n=n.next,t.next=n,hS(e,n)))}function Dm(e,t,n){var r=e.pending;if(e.pending=null,r!==null){r=r.next;do t.status="rejected",t.reason=
n,gS(t),t=t.next;while(t!==r)}e.action=null}function gS(e){e=e.listeners;for(var t=0;t<e.length;t++)(0,e[t])()}function bS(e,t){return t}function av(e,t){if(re){var n=we.formState;if(n!==null){e:{var r=ee;
if(re){if(_e){t:{for(var i=_e,a=Cn;i.nodeType!==8;){if(!a){i=null;break t}if(i=kn(i.nextSibling),i===null){i=null;break t}}a=i.data,i=a==="F!"||a==="F"?i:null}if(i){_e=kn(i.nextSibling),r=i.data==="F!";
break e}}Ai(r)}r=!1}r&&(t=n[0])}}return n=Lt(),n.memoizedState=n.baseState=t,r={pending:null,lanes:0,dispatch:null,lastRenderedReducer:bS,lastRenderedState:t},n.queue=r,n=LS.bind(null,ee,r),r.dispatch=
n,r=Lm(!1),a=Q1.bind(null,ee,!1,r.queue),r=Lt(),i={state:t,dispatch:null,action:e,pending:null},r.queue=i,n=y4.bind(null,ee,i,a,n),i.dispatch=n,r.memoizedState=e,[t,n,!1]}function ov(e){var t=je();return yS(
t,Ee,e)}function yS(e,t,n){if(t=V1(e,t,bS)[0],e=Xc(Gr)[0],typeof t=="object"&&t!==null&&typeof t.then=="function")try{var r=nu(t)}catch(o){throw o===is?Fx:o}else r=t;t=je();var i=t.queue,a=i.dispatch;
return n!==t.memoizedState&&(ee.flags|=2048,Yo(9,{destroy:void 0},v4.bind(null,i,n),null)),[r,a,e]}function v4(e,t){e.action=t}function sv(e){var t=je(),n=Ee;if(n!==null)return yS(t,n,e);je(),t=t.memoizedState,
n=je();var r=n.queue.dispatch;return n.memoizedState=e,[t,r,!1]}function Yo(e,t,n,r){return e={tag:e,create:n,deps:r,inst:t,next:null},t=ee.updateQueue,t===null&&(t=jx(),ee.updateQueue=t),n=t.lastEffect,
n===null?t.lastEffect=e.next=e:(r=n.next,n.next=e,e.next=r,t.lastEffect=e),e}function vS(){return je().memoizedState}function Kc(e,t,n,r){var i=Lt();ee.flags|=e,i.memoizedState=Yo(1|t,{destroy:void 0},
n,r===void 0?null:r)}function Yx(e,t,n,r){var i=je();r=r===void 0?null:r;var a=i.memoizedState.inst;Ee!==null&&r!==null&&P1(r,Ee.memoizedState.deps)?i.memoizedState=Yo(t,a,n,r):(ee.flags|=e,i.memoizedState=
Yo(1|t,a,n,r))}function lv(e,t){Kc(8390656,8,e,t)}function Y1(e,t){Yx(2048,8,e,t)}function S4(e){ee.flags|=4;var t=ee.updateQueue;if(t===null)t=jx(),ee.updateQueue=t,t.events=[e];else{var n=t.events;n===
null?t.events=[e]:n.push(e)}}function SS(e){var t=je().memoizedState;return S4({ref:t,nextImpl:e}),function(){if((xe&2)!==0)throw Error(_(440));return t.impl.apply(void 0,arguments)}}function ES(e,t){
return Yx(4,2,e,t)}function wS(e,t){return Yx(4,4,e,t)}function MS(e,t){if(typeof t=="function"){e=e();var n=t(e);return function(){typeof n=="function"?n():t(null)}}if(t!=null)return e=e(),t.current=
e,function(){t.current=null}}function TS(e,t,n){n=n!=null?n.concat([e]):null,Yx(4,4,MS.bind(null,t,e),n)}function $1(){}function CS(e,t){var n=je();t=t===void 0?null:t;var r=n.memoizedState;return t!==
null&&P1(t,r[1])?r[0]:(n.memoizedState=[e,t],e)}function kS(e,t){var n=je();t=t===void 0?null:t;var r=n.memoizedState;if(t!==null&&P1(t,r[1]))return r[0];if(r=e(),Ea){mi(!0);try{e()}finally{mi(!1)}}return n.
memoizedState=[r,t],r}function X1(e,t,n){return n===void 0||(Hr&1073741824)!==0&&(le&261930)===0?e.memoizedState=t:(e.memoizedState=n,e=yE(),ee.lanes|=e,Li|=e,n)}function NS(e,t,n,r){return dn(n,t)?n:
Oi.current!==null?(e=X1(e,n,r),dn(e,t)||(Xe=!0),e):(Hr&106)===0||(Hr&1073741824)!==0&&(le&261930)===0?(Xe=!0,e.memoizedState=n):(e=yE(),ee.lanes|=e,Li|=e,t)}function _S(e,t,n,r,i){var a=fe.p;fe.p=a!==
0&&8>a?a:8;var o=X.T,s={};s.types=o!==null?o.types:null,X.T=s,Q1(e,!1,t,n);try{var l=i(),u=X.S;if(u!==null&&u(s,l),l!==null&&typeof l=="object"&&typeof l.then=="function"){var c=h4(l,r);kl(e,t,c,fn(e))}else
kl(e,t,r,fn(e))}catch(x){kl(e,t,{then:function(){},status:"rejected",reason:x},fn())}finally{fe.p=a,o!==null&&s.types!==null&&(o.types=s.types),X.T=o}}function E4(){}function Im(e,t,n,r){if(e.tag!==5)
throw Error(_(476));var i=RS(e).queue;_S(e,i,t,fa,n===null?E4:function(){return AS(e),n(r)})}function RS(e){var t=e.memoizedState;if(t!==null)return t;t={memoizedState:fa,baseState:fa,baseQueue:null,queue:{
pending:null,lanes:0,dispatch:null,lastRenderedReducer:Gr,lastRenderedState:fa},next:null};var n={};return t.next={memoizedState:n,baseState:n,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,
lastRenderedReducer:Gr,lastRenderedState:n},next:null},e.memoizedState=t,e=e.alternate,e!==null&&(e.memoizedState=t),t}function AS(e){var t=RS(e);t.next===null&&(t=e.alternate.memoizedState),kl(e,t.next.
queue,{},fn())}function K1(){return ft(Wo)}function OS(){return je().memoizedState}function qS(){return je().memoizedState}function w4(e){for(var t=e.return;t!==null;){switch(t.tag){case 24:case 3:var n=fn();
e=Ei(n);var r=wi(t,e,n);r!==null&&($t(r,t,n),Ml(r,t,n)),t={cache:q1()},e.payload=t;return}t=t.return}}function M4(e,t,n){var r=fn();n={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,
next:null},$x(e)?DS(t,n):(n=R1(e,t,n,r),n!==null&&($t(n,e,r),IS(n,t,r)))}function LS(e,t,n){var r=fn();kl(e,t,n,r)}function kl(e,t,n,r){var i={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,
eagerState:null,next:null};if($x(e))DS(t,i);else{var a=e.alternate;if(e.lanes===0&&(a===null||a.lanes===0)&&(a=t.lastRenderedReducer,a!==null))try{var o=t.lastRenderedState,s=a(o,n);if(i.hasEagerState=
!0,i.eagerState=s,dn(s,o))return Hx(e,t,i,0),we===null&&Bx(),!1}catch{}if(n=R1(e,t,i,r),n!==null)return $t(n,e,r),IS(n,t,r),!0}return!1}function Q1(e,t,n,r){if(r={lane:2,revertLane:sp(),gesture:null,action:r,
hasEagerState:!1,eagerState:null,next:null},$x(e)){if(t)throw Error(_(479))}else t=R1(e,n,r,2),t!==null&&$t(t,e,2)}function $x(e){var t=e.alternate;return e===ee||t!==null&&t===ee}function DS(e,t){Uo=
yx=!0;var n=e.pending;n===null?t.next=t:(t.next=n.next,n.next=t),e.pending=t}function IS(e,t,n){if((n&4194048)!==0){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,v2(e,n)}}var Sx={readContext:ft,use:Vx,
useCallback:Be,useContext:Be,useEffect:Be,useImperativeHandle:Be,useLayoutEffect:Be,useInsertionEffect:Be,useMemo:Be,useReducer:Be,useRef:Be,useState:Be,useDebugValue:Be,useDeferredValue:Be,useTransition:Be,
useSyncExternalStore:Be,useId:Be,useHostTransitionStatus:Be,useFormState:Be,useActionState:Be,useOptimistic:Be,useMemoCache:Be,useCacheRefresh:Be,useEffectEvent:Be},zS={readContext:ft,use:Vx,useCallback:function(e,t){
return Lt().memoizedState=[e,t===void 0?null:t],e},useContext:ft,useEffect:lv,useImperativeHandle:function(e,t,n){n=n!=null?n.concat([e]):null,Kc(4194308,4,MS.bind(null,t,e),n)},useLayoutEffect:function(e,t){
return Kc(4194308,4,e,t)},useInsertionEffect:function(e,t){Kc(4,2,e,t)},useMemo:function(e,t){var n=Lt();t=t===void 0?null:t;var r=e();if(Ea){mi(!0);try{e()}finally{mi(!1)}}return n.memoizedState=[r,t],
r},useReducer:function(e,t,n){var r=Lt();if(n!==void 0){var i=n(t);if(Ea){mi(!0);try{n(t)}finally{mi(!1)}}}else i=t;return r.memoizedState=r.baseState=i,e={pending:null,lanes:0,dispatch:null,lastRenderedReducer:e,
lastRenderedState:i},r.queue=e,e=e.dispatch=M4.bind(null,ee,e),[r.memoizedState,e]},useRef:function(e){var t=Lt();return e={current:e},t.memoizedState=e},useState:function(e){e=Lm(e);var t=e.queue,n=LS.
bind(null,ee,t);return t.dispatch=n,[e.memoizedState,n]},useDebugValue:$1,useDeferredValue:function(e,t){var n=Lt();return X1(n,e,t)},useTransition:function(){var e=Lm(!1);return e=_S.bind(null,ee,e.queue,
!0,!1),Lt().memoizedState=e,[!1,e]},useSyncExternalStore:function(e,t,n){var r=ee,i=Lt();if(re){if(n===void 0)throw Error(_(407));n=n()}else{if(n=t(),we===null)throw Error(_(349));(le&127)!==0||cS(r,t,
n)}i.memoizedState=n;var a={value:n,getSnapshot:t};return i.queue=a,lv(fS.bind(null,r,a,e),[e]),r.flags|=2048,Yo(9,{destroy:void 0},xS.bind(null,r,a,n,t),null),n},useId:function(){var e=Lt(),t=we.identifierPrefix;
if(re){var n=cr,r=ur;n=(r&~(1<<32-xn(r)-1)).toString(32)+n,t="_"+t+"R_"+n,n=vx++,0<n&&(t+="H"+n.toString(32)),t+="_"}else n=g4++,t="_"+t+"r_"+n.toString(32)+"_";return e.memoizedState=t},useHostTransitionStatus:K1,
useFormState:av,useActionState:av,useOptimistic:function(e){var t=Lt();t.memoizedState=t.baseState=e;var n={pending:null,lanes:0,dispatch:null,lastRenderedReducer:null,lastRenderedState:null};return t.
queue=n,t=Q1.bind(null,ee,!0,n),n.dispatch=t,[e,t]},useMemoCache:j1,useCacheRefresh:function(){return Lt().memoizedState=w4.bind(null,ee)},useEffectEvent:function(e){var t=Lt(),n={impl:e};return t.memoizedState=
n,function(){if((xe&2)!==0)throw Error(_(440));return n.impl.apply(void 0,arguments)}}},US={readContext:ft,use:Vx,useCallback:CS,useContext:ft,useEffect:Y1,useImperativeHandle:TS,useInsertionEffect:ES,
useLayoutEffect:wS,useMemo:kS,useReducer:Xc,useRef:vS,useState:function(){return Xc(Gr)},useDebugValue:$1,useDeferredValue:function(e,t){var n=je();return NS(n,Ee.memoizedState,e,t)},useTransition:function(){
var e=Xc(Gr)[0],t=je().memoizedState;return[typeof e=="boolean"?e:nu(e),t]},useSyncExternalStore:uS,useId:OS,useHostTransitionStatus:K1,useFormState:ov,useActionState:ov,useOptimistic:function(e,t){var n=je();
return pS(n,Ee,e,t)},useMemoCache:j1,useCacheRefresh:qS,useEffectEvent:SS},T4={readContext:ft,use:Vx,useCallback:CS,useContext:ft,useEffect:Y1,useImperativeHandle:TS,useInsertionEffect:ES,useLayoutEffect:wS,
useMemo:kS,useReducer:Yd,useRef:vS,useState:function(){return Yd(Gr)},useDebugValue:$1,useDeferredValue:function(e,t){var n=je();return Ee===null?X1(n,e,t):NS(n,Ee.memoizedState,e,t)},useTransition:function(){
var e=Yd(Gr)[0],t=je().memoizedState;return[typeof e=="boolean"?e:nu(e),t]},useSyncExternalStore:uS,useId:OS,useHostTransitionStatus:K1,useFormState:sv,useActionState:sv,useOptimistic:function(e,t){var n=je();
return Ee!==null?pS(n,Ee,e,t):(n.baseState=e,[e,n.queue.dispatch])},useMemoCache:j1,useCacheRefresh:qS,useEffectEvent:SS};function $d(e,t,n,r){t=e.memoizedState,n=n(r,t),n=n==null?t:Me({},t,n),e.memoizedState=
n,e.lanes===0&&(e.updateQueue.baseState=n)}var zm={enqueueSetState:function(e,t,n){e=e._reactInternals;var r=fn(),i=Ei(r);i.payload=t,n!=null&&(i.callback=n),t=wi(e,i,r),t!==null&&($t(t,e,r),Ml(t,e,r))},
enqueueReplaceState:function(e,t,n){e=e._reactInternals;var r=fn(),i=Ei(r);i.tag=1,i.payload=t,n!=null&&(i.callback=n),t=wi(e,i,r),t!==null&&($t(t,e,r),Ml(t,e,r))},enqueueForceUpdate:function(e,t){e=e.
_reactInternals;var n=fn(),r=Ei(n);r.tag=2,t!=null&&(r.callback=t),t=wi(e,r,n),t!==null&&($t(t,e,n),Ml(t,e,n))}};function uv(e,t,n,r,i,a,o){return e=e.stateNode,typeof e.shouldComponentUpdate=="functi\
on"?e.shouldComponentUpdate(r,a,o):t.prototype&&t.prototype.isPureReactComponent?!Il(n,r)||!Il(i,a):!0}function cv(e,t,n,r){e=t.state,typeof t.componentWillReceiveProps=="function"&&t.componentWillReceiveProps(
n,r),typeof t.UNSAFE_componentWillReceiveProps=="function"&&t.UNSAFE_componentWillReceiveProps(n,r),t.state!==e&&zm.enqueueReplaceState(t,t.state,null)}function wa(e,t){var n=t;if("ref"in t){n={};for(var r in t)
r!=="ref"&&(n[r]=t[r])}if(e=e.defaultProps){n===t&&(n=Me({},n));for(var i in e)n[i]===void 0&&(n[i]=e[i])}return n}function PS(e){xx(e)}function BS(e){console.error(e)}function HS(e){xx(e)}function Ex(e,t){
try{var n=e.onUncaughtError;n(t.value,{componentStack:t.stack})}catch(r){setTimeout(function(){throw r})}}function xv(e,t,n){try{var r=e.onCaughtError;r(n.value,{componentStack:n.stack,errorBoundary:t.
tag===1?t.stateNode:null})}catch(i){setTimeout(function(){throw i})}}function Um(e,t,n){return n=Ei(n),n.tag=3,n.payload={element:null},n.callback=function(){Ex(e,t)},n}function GS(e){return e=Ei(e),e.
tag=3,e}function FS(e,t,n,r){var i=n.type.getDerivedStateFromError;if(typeof i=="function"){var a=r.value;e.payload=function(){return i(a)},e.callback=function(){xv(t,n,r)}}var o=n.stateNode;o!==null&&
typeof o.componentDidCatch=="function"&&(e.callback=function(){xv(t,n,r),typeof i!="function"&&(Ci===null?Ci=new Set([this]):Ci.add(this));var s=r.stack;this.componentDidCatch(r.value,{componentStack:s!==
null?s:""})})}function C4(e,t,n,r,i){if(n.flags|=32768,r!==null&&typeof r=="object"&&typeof r.then=="function"){if(t=n.alternate,t!==null&&ba(t,n,i,!0),n=ht.current,n!==null){switch(n.tag){case 31:case 13:case 19:
return Mt===null?Rx():n.alternate===null&&He===0&&(He=3),n.flags&=-257,n.flags|=65536,n.lanes=i,r===hx?n.flags|=16384:(t=n.updateQueue,t===null?n.updateQueue=new Set([r]):t.add(r),em(e,r,i)),!1;case 22:
return n.flags|=65536,r===hx?n.flags|=16384:(t=n.updateQueue,t===null?(t={transitions:null,markerInstances:null,retryQueue:new Set([r])},n.updateQueue=t):(n=t.retryQueue,n===null?t.retryQueue=new Set(
[r]):n.add(r)),em(e,r,i)),!1}throw Error(_(435,n.tag))}return em(e,r,i),Rx(),!1}if(re)return t=ht.current,t!==null?((t.flags&65536)===0&&(t.flags|=256),t.flags|=65536,t.lanes=i,r!==Cm&&(e=Error(_(422),
{cause:r}),Ul(Tn(e,n)))):(r!==Cm&&(t=Error(_(423),{cause:r}),Ul(Tn(t,n))),e=e.current.alternate,e.flags|=65536,i&=-i,e.lanes|=i,r=Tn(r,n),i=Um(e.stateNode,r,i),Vd(e,i),He!==4&&(He=2)),!1;var a=Error(_(
520),{cause:r});if(a=Tn(a,n),Al===null?Al=[a]:Al.push(a),He!==4&&(He=2),t===null)return!0;r=Tn(r,n),n=t;do{switch(n.tag){case 3:return n.flags|=65536,e=i&-i,n.lanes|=e,e=Um(n.stateNode,r,e),Vd(n,e),!1;case 1:
if(t=n.type,a=n.stateNode,(n.flags&128)===0&&(typeof t.getDerivedStateFromError=="function"||a!==null&&typeof a.componentDidCatch=="function"&&(Ci===null||!Ci.has(a))))return n.flags|=65536,i&=-i,n.lanes|=
i,i=GS(i),FS(i,e,n,r),Vd(n,i),!1;break;case 22:if(n.memoizedState!==null)return n.flags|=65536,!1}n=n.return}while(n!==null);return!1}var Z1=Error(_(461)),Xe=!1;function Qe(e,t,n,r){t.child=e===null?rS(
t,null,n,r):Sa(t,e.child,n,r)}function fv(e,t,n,r,i){n=n.render;var a=t.ref;if("ref"in r){var o={};for(var s in r)s!=="ref"&&(o[s]=r[s])}else o=r;return ya(t),r=B1(e,t,n,o,a,i),s=H1(),e!==null&&!Xe?(G1(
e,t,i),Fr(e,t,i)):(re&&s&&Gx(t),t.flags|=1,Qe(e,t,r,i),t.child)}function dv(e,t,n,r,i){if(e===null){var a=n.type;return typeof a=="function"&&!A1(a)&&a.defaultProps===void 0&&n.compare===null?(t.tag=15,
t.type=a,jS(e,t,a,r,i)):(e=Vc(n.type,null,r,t,t.mode,i),e.ref=t.ref,e.return=t,t.child=e)}if(a=e.child,!W1(e,i)){var o=a.memoizedProps;if(n=n.compare,n=n!==null?n:Il,n(o,r)&&e.ref===t.ref)return Fr(e,
t,i)}return t.flags|=1,e=zr(a,r),e.ref=t.ref,e.return=t,t.child=e}function jS(e,t,n,r,i){if(e!==null){var a=e.memoizedProps;if(Il(a,r)&&e.ref===t.ref)if(Xe=!1,t.pendingProps=r=a,W1(e,i))(e.flags&131072)!==
0&&(Xe=!0);else return t.lanes=e.lanes,Fr(e,t,i)}return Pm(e,t,n,r,i)}function VS(e,t,n,r){var i=r.children,a=e!==null?e.memoizedState:null;if(e===null&&t.stateNode===null&&(t.stateNode={_visibility:1,
_pendingMarkers:null,_retryCache:null,_transitions:null}),r.mode==="hidden"){if((t.flags&128)!==0){if(a=a!==null?a.baseLanes|n:n,e!==null){for(r=t.child=e.child,i=0;r!==null;)i=i|r.lanes|r.childLanes,
r=r.sibling;r=i&~a}else r=0,t.child=null;return mv(e,t,a,n,r)}if((n&536870912)!==0)t.memoizedState={baseLanes:0,cachePool:null},e!==null&&$c(t,a!==null?a.cachePool:null),a!==null?nv(t,a):Om(),oS(t);else
return r=t.lanes=536870912,mv(e,t,a!==null?a.baseLanes|n:n,n,r)}else a!==null?($c(t,a.cachePool),nv(t,a),Ti(),t.memoizedState=null):(e!==null&&$c(t,null),Om(),Ti());return Qe(e,t,i,n),t.child}function Nl(e,t){
return e!==null&&e.tag===22||t.stateNode!==null||(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),t.sibling}function mv(e,t,n,r,i){var a=L1();return a=a===null?null:
{parent:$e._currentValue,pool:a},t.memoizedState={baseLanes:n,cachePool:a},e!==null&&$c(t,null),Om(),oS(t),e!==null&&ba(e,t,r,!0),t.childLanes=i,null}function Qc(e,t){return t=Xx({mode:t.mode,children:t.
children},e.mode),t.ref=e.ref,e.child=t,t.return=e,t}function pv(e,t,n){return Sa(t,e.child,null,n),e=Qc(t,t.pendingProps),e.flags|=2,on(t),t.memoizedState=null,e}function k4(e,t,n){var r=t.pendingProps,
i=(t.flags&128)!==0;if(t.flags&=-129,e===null){if(re){if(r.mode==="hidden")return e=Qc(t,r),t.lanes=536870912,e.memoizedState={baseLanes:0,cachePool:null},Nl(null,e);if(qm(t),(e=_e)?(e=VE(e,Cn),e=e!==
null&&e.data==="&"?e:null,e!==null&&(t.memoizedState={dehydrated:e,treeContext:Ri!==null?{id:ur,overflow:cr}:null,retryLane:536870912,hydrationErrors:null},n=Q2(e),n.return=t,t.child=n,it=t,_e=null)):
e=null,e===null)throw Ai(t);return t.lanes=536870912,null}return Qc(t,r)}var a=e.memoizedState;if(a!==null){var o=a.dehydrated;if(qm(t),i)if(t.flags&256)t.flags&=-257,t=pv(e,t,n);else if(t.memoizedState!==
null)t.child=e.child,t.flags|=128,t=null;else throw Error(_(558));else if(Xe||ba(e,t,n,!1),i=(n&e.childLanes)!==0,Xe||i){if(Oi.current===null){if(r=we,r!==null&&(o=S2(r,n),o!==0&&o!==a.retryLane))throw a.
retryLane=o,Na(e,o),$t(r,e,o),Z1;Rx()}t=pv(e,t,n)}else e=a.treeContext,_e=kn(o.nextSibling),it=t,re=!0,Si=null,Cn=!1,e!==null&&J2(t,e),t=Qc(t,r),t.flags|=134221824;return t}return e=zr(e.child,{mode:r.
mode,children:r.children}),e.ref=t.ref,t.child=e,e.return=t,e}function bo(e,t){var n=t.ref;if(n===null)e!==null&&e.ref!==null&&(t.flags|=4194816);else{if(typeof n!="function"&&typeof n!="object")throw Error(
_(284));(e===null||e.ref!==n)&&(t.flags|=4194816)}}function Pm(e,t,n,r,i){return ya(t),n=B1(e,t,n,r,void 0,i),r=H1(),e!==null&&!Xe?(G1(e,t,i),Fr(e,t,i)):(re&&r&&Gx(t),t.flags|=1,Qe(e,t,n,i),t.child)}function hv(e,t,n,r,i,a){
return ya(t),t.updateQueue=null,n=lS(t,r,n,i),sS(e),r=H1(),e!==null&&!Xe?(G1(e,t,a),Fr(e,t,a)):(re&&r&&Gx(t),t.flags|=1,Qe(e,t,n,a),t.child)}function gv(e,t,n,r,i){if(ya(t),t.stateNode===null){var a=_o,
o=n.contextType;typeof o=="object"&&o!==null&&(a=ft(o)),a=new n(r,a),t.memoizedState=a.state!==null&&a.state!==void 0?a.state:null,a.updater=zm,t.stateNode=a,a._reactInternals=t,a=t.stateNode,a.props=
r,a.state=t.memoizedState,a.refs={},I1(t),o=n.contextType,a.context=typeof o=="object"&&o!==null?ft(o):_o,a.state=t.memoizedState,o=n.getDerivedStateFromProps,typeof o=="function"&&($d(t,n,o,r),a.state=
t.memoizedState),typeof n.getDerivedStateFromProps=="function"||typeof a.getSnapshotBeforeUpdate=="function"||typeof a.UNSAFE_componentWillMount!="function"&&typeof a.componentWillMount!="function"||(o=
a.state,typeof a.componentWillMount=="function"&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount=="function"&&a.UNSAFE_componentWillMount(),o!==a.state&&zm.enqueueReplaceState(a,a.state,null),
Cl(t,r,a,i),Tl(),a.state=t.memoizedState),typeof a.componentDidMount=="function"&&(t.flags|=4194308),r=!0}else if(e===null){a=t.stateNode;var s=t.memoizedProps,l=wa(n,s);a.props=l;var u=a.context,c=n.
contextType;o=_o,typeof c=="object"&&c!==null&&(o=ft(c));var x=n.getDerivedStateFromProps;c=typeof x=="function"||typeof a.getSnapshotBeforeUpdate=="function",s=t.pendingProps!==s,c||typeof a.UNSAFE_componentWillReceiveProps!=
"function"&&typeof a.componentWillReceiveProps!="function"||(s||u!==o)&&cv(t,a,r,o),fi=!1;var f=t.memoizedState;a.state=f,Cl(t,r,a,i),Tl(),u=t.memoizedState,s||f!==u||fi?(typeof x=="function"&&($d(t,n,
x,r),u=t.memoizedState),(l=fi||uv(t,n,l,r,f,u,o))?(c||typeof a.UNSAFE_componentWillMount!="function"&&typeof a.componentWillMount!="function"||(typeof a.componentWillMount=="function"&&a.componentWillMount(),
typeof a.UNSAFE_componentWillMount=="function"&&a.UNSAFE_componentWillMount()),typeof a.componentDidMount=="function"&&(t.flags|=4194308)):(typeof a.componentDidMount=="function"&&(t.flags|=4194308),t.
memoizedProps=r,t.memoizedState=u),a.props=r,a.state=u,a.context=o,r=l):(typeof a.componentDidMount=="function"&&(t.flags|=4194308),r=!1)}else{a=t.stateNode,Rm(e,t),o=t.memoizedProps,c=wa(n,o),a.props=
c,x=t.pendingProps,f=a.context,u=n.contextType,l=_o,typeof u=="object"&&u!==null&&(l=ft(u)),s=n.getDerivedStateFromProps,(u=typeof s=="function"||typeof a.getSnapshotBeforeUpdate=="function")||typeof a.
UNSAFE_componentWillReceiveProps!="function"&&typeof a.componentWillReceiveProps!="function"||(o!==x||f!==l)&&cv(t,a,r,l),fi=!1,f=t.memoizedState,a.state=f,Cl(t,r,a,i),Tl();var d=t.memoizedState;o!==x||
f!==d||fi||e!==null&&e.dependencies!==null&&px(e.dependencies)?(typeof s=="function"&&($d(t,n,s,r),d=t.memoizedState),(c=fi||uv(t,n,c,r,f,d,l)||e!==null&&e.dependencies!==null&&px(e.dependencies))?(u||
typeof a.UNSAFE_componentWillUpdate!="function"&&typeof a.componentWillUpdate!="function"||(typeof a.componentWillUpdate=="function"&&a.componentWillUpdate(r,d,l),typeof a.UNSAFE_componentWillUpdate==
"function"&&a.UNSAFE_componentWillUpdate(r,d,l)),typeof a.componentDidUpdate=="function"&&(t.flags|=4),typeof a.getSnapshotBeforeUpdate=="function"&&(t.flags|=1024)):(typeof a.componentDidUpdate!="fun\
ction"||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!="function"||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),t.memoizedProps=r,t.memoizedState=
d),a.props=r,a.state=d,a.context=l,r=c):(typeof a.componentDidUpdate!="function"||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!="function"||o===e.memoizedProps&&
f===e.memoizedState||(t.flags|=1024),r=!1)}return a=r,bo(e,t),r=(t.flags&128)!==0,a||r?(a=t.stateNode,n=r&&typeof n.getDerivedStateFromError!="function"?null:a.render(),t.flags|=1,e!==null&&r?(t.child=
Sa(t,e.child,null,i),t.child=Sa(t,null,n,i)):Qe(e,t,n,i),t.memoizedState=a.state,e=t.child):e=Fr(e,t,i),e}function bv(e,t,n,r){return ga(),t.flags|=256,Qe(e,t,n,r),t.child}var Bm={dehydrated:null,treeContext:null,
retryLane:0,hydrationErrors:null};function Hm(e){return{baseLanes:e,cachePool:eS()}}function Gm(e,t,n){return e=e!==null?e.childLanes&~n:0,t&&(e|=ln),e}function YS(e,t,n){var r=t.pendingProps,i=!1,a=(t.
flags&128)!==0,o;if((o=a)||(o=e!==null&&e.memoizedState===null?!1:(mt.current&2)!==0),o&&(i=!0,t.flags&=-129),o=(t.flags&32)!==0,t.flags&=-33,e===null){if(re){if(i?Mi(t):Ti(),(e=_e)?(e=VE(e,Cn),e=e!==
null&&e.data!=="&"?e:null,e!==null&&(t.memoizedState={dehydrated:e,treeContext:Ri!==null?{id:ur,overflow:cr}:null,retryLane:536870912,hydrationErrors:null},n=Q2(e),n.return=t,t.child=n,it=t,_e=null)):
e=null,e===null)throw Ai(t);return xp(e)?t.lanes=32:t.lanes=536870912,null}return a=r.children,r=r.fallback,i?(Ti(),i=t.mode,a=Xx({mode:"hidden",children:a},i),r=da(r,i,n,null),a.return=t,r.return=t,a.
sibling=r,t.child=a,r=t.child,r.memoizedState=Hm(n),r.childLanes=Gm(e,o,n),t.memoizedState=Bm,Nl(null,r)):(Mi(t),J1(t,a))}var s=e.memoizedState;if(s!==null){var l=s.dehydrated;if(l!==null)return N4(e,
t,a,o,r,l,s,n)}return i?(Ti(),i=r.fallback,a=t.mode,s=e.child,l=s.sibling,r=zr(s,{mode:"hidden",children:r.children}),r.subtreeFlags=s.subtreeFlags&1206910976,l!==null?i=zr(l,i):(i=da(i,a,n,null),i.flags|=
2),i.return=t,r.return=t,r.sibling=i,t.child=r,Nl(null,r),r=t.child,i=e.child.memoizedState,i===null?i=Hm(n):(a=i.cachePool,a!==null?(s=$e._currentValue,a=a.parent!==s?{parent:s,pool:s}:a):a=eS(),i={baseLanes:i.
baseLanes|n,cachePool:a}),r.memoizedState=i,r.childLanes=Gm(e,o,n),t.memoizedState=Bm,Nl(e.child,r)):(Mi(t),n=e.child,e=n.sibling,n=zr(n,{mode:"visible",children:r.children}),n.return=t,n.sibling=null,
e!==null&&(o=t.deletions,o===null?(t.deletions=[e],t.flags|=16):o.push(e)),t.child=n,t.memoizedState=null,n)}function J1(e,t){return t=Xx({mode:"visible",children:t},e.mode),t.return=e,e.child=t}function Xx(e,t){
return e=Yt(22,e,null,t),e.lanes=0,e}function Ac(e,t,n){return Sa(t,e.child,null,n),e=J1(t,t.pendingProps.children),e.flags|=2,t.memoizedState=null,e}function N4(e,t,n,r,i,a,o,s){if(n)return t.flags&256?
(Mi(t),t.flags&=-257,Ac(e,t,s)):t.memoizedState!==null?(Ti(),t.child=e.child,t.flags|=128,null):(Ti(),a=i.fallback,o=t.mode,i=Xx({mode:"visible",children:i.children},o),a=da(a,o,s,null),a.flags|=2,i.return=
t,a.return=t,i.sibling=a,t.child=i,Sa(t,e.child,null,s),i=t.child,i.memoizedState=Hm(s),i.childLanes=Gm(e,r,s),t.memoizedState=Bm,Nl(null,i));if(Mi(t),xp(a)){if(r=a.nextSibling&&a.nextSibling.dataset,
r)var l=r.dgst;return r=l,r!==""&&(i=Error(_(419)),i.stack="",i.digest=r,Ul({value:i,source:null,stack:null})),Ac(e,t,s)}if(Xe||ba(e,t,s,!1),r=(s&e.childLanes)!==0,Xe||r){if(Oi.current!==null)return Ac(
e,t,s);if(r=we,r!==null&&(i=S2(r,s),i!==0&&i!==o.retryLane))throw o.retryLane=i,Na(e,i),$t(r,e,i),Z1;return d1(a)||Rx(),Ac(e,t,s)}return d1(a)?(t.flags|=192,t.child=e.child,null):(e=o.treeContext,_e=kn(
a.nextSibling),it=t,re=!0,Si=null,Cn=!1,e!==null&&J2(t,e),t=J1(t,i.children),t.flags|=134221824,t)}function yv(e,t,n){e.lanes|=t;var r=e.alternate;r!==null&&(r.lanes|=t),Yc(e.return,t,n)}function vv(e){
for(var t=null;e!==null;){var n=e.alternate;n!==null&&bx(n)===null&&(t=e),e=e.sibling}return t}function Oc(e,t,n,r,i,a){var o=e.memoizedState;o===null?e.memoizedState={isBackwards:t,rendering:null,renderingStartTime:0,
last:r,tail:n,tailMode:i,treeForkCount:a}:(o.isBackwards=t,o.rendering=null,o.renderingStartTime=0,o.last=r,o.tail=n,o.tailMode=i,o.treeForkCount=a)}function Xd(e){var t=e.child;for(e.child=null;t!==null;){
var n=t.sibling;t.sibling=e.child,e.child=t,t=n}}function Fm(e,t,n){var r=t.pendingProps,i=r.revealOrder,a=r.tail;r=r.children;var o=mt.current;if(t.flags&128)return Bl(t,o),null;var s=(o&2)!==0;if(s?
(o=o&1|2,t.flags|=128):o&=1,Bl(t,o),i==="backwards"&&e!==null?(Xd(e),Qe(e,t,r,n),Xd(e)):Qe(e,t,r,n),r=re?zl:0,!s&&e!==null&&(e.flags&128)!==0)e:for(e=t.child;e!==null;){if(e.tag===13)e.memoizedState!==
null&&yv(e,n,t);else if(e.tag===19)yv(e,n,t);else if(e.child!==null){e.child.return=e,e=e.child;continue}if(e===t)break e;for(;e.sibling===null;){if(e.return===null||e.return===t)break e;e=e.return}e.
sibling.return=e.return,e=e.sibling}switch(i){case"backwards":n=vv(t.child),n===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null,Xd(t)),Oc(t,!0,i,null,a,r);break;case"unstable_legacy-backward\
s":for(n=null,i=t.child,t.child=null;i!==null;){if(e=i.alternate,e!==null&&bx(e)===null){t.child=i;break}e=i.sibling,i.sibling=n,n=i,i=e}Oc(t,!0,n,null,a,r);break;case"together":Oc(t,!1,null,null,void 0,
r);break;case"independent":t.memoizedState=null;break;default:n=vv(t.child),n===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null),Oc(t,!1,i,n,a,r)}return t.child}function Sv(e,t,n){var r=t.pendingProps;
return hi(t,t.type,r.value),Qe(e,t,r.children,n),t.child}function Fr(e,t,n){if(e!==null&&(t.dependencies=e.dependencies),Li|=t.lanes,(n&t.childLanes)===0)if(e!==null){if(ba(e,t,n,!1),(n&t.childLanes)===
0)return null}else return null;if(e!==null&&t.child!==e.child)throw Error(_(153));if(t.child!==null){for(e=t.child,n=zr(e,e.pendingProps),t.child=n,n.return=t;e.sibling!==null;)e=e.sibling,n=n.sibling=
zr(e,e.pendingProps),n.return=t;n.sibling=null}return t.child}function W1(e,t){return(e.lanes&t)!==0?!0:(e=e.dependencies,!!(e!==null&&px(e)))}function _4(e,t,n){switch(t.tag){case 3:sx(t,t.stateNode.
containerInfo),hi(t,$e,e.memoizedState.cache),ga();break;case 27:case 5:hm(t);break;case 4:sx(t,t.stateNode.containerInfo);break;case 10:hi(t,t.type,t.memoizedProps.value);break;case 31:if(t.memoizedState!==
null)return t.flags|=128,qm(t),null;break;case 13:var r=t.memoizedState;if(r!==null){if(r.dehydrated!==null)return Mi(t),t.flags|=128,null;r=ba(e,t,n,!1);var i=t.child.childLanes;return r||(n&i)!==0?YS(
e,t,n):(Mi(t),e=Fr(e,t,n),e!==null?e.sibling:null)}Mi(t);break;case 19:if(t.flags&128)return Fm(e,t,n);if(i=(e.flags&128)!==0,r=(n&t.childLanes)!==0,r||(ba(e,t,n,!1),r=(n&t.childLanes)!==0),i){if(r)return Fm(
e,t,n);t.flags|=128}if(i=t.memoizedState,i!==null&&(i.rendering=null,i.tail=null,i.lastEffect=null),Bl(t,mt.current),r)break;return null;case 22:return t.lanes=0,VS(e,t,n,t.pendingProps);case 24:hi(t,
$e,e.memoizedState.cache)}return Fr(e,t,n)}function $S(e,t,n){if(e!==null)if(e.memoizedProps!==t.pendingProps)Xe=!0;else{if(!W1(e,n)&&(t.flags&128)===0)return Xe=!1,_4(e,t,n);Xe=(e.flags&131072)!==0}else
Xe=!1,re&&(t.flags&1048576)!==0&&Z2(t,zl,t.index);switch(t.lanes=0,t.tag){case 16:e:{var r=t.pendingProps;if(e=la(t.elementType),t.type=e,typeof e=="function")A1(e)?(r=wa(e,r),t.tag=1,t=gv(null,t,e,r,
n)):(t.tag=0,t=Pm(null,t,e,r,n));else{if(e!=null){var i=e.$$typeof;if(i===b1){t.tag=11,t=fv(null,t,e,r,n);break e}else if(i===y1){t.tag=14,t=dv(null,t,e,r,n);break e}else if(i===sr){t.tag=10,t.type=e,
t=Sv(null,t,n);break e}}throw t=mm(e)||e,Error(_(306,t,""))}}return t;case 0:return Pm(e,t,t.type,t.pendingProps,n);case 1:return r=t.type,i=wa(r,t.pendingProps),gv(e,t,r,i,n);case 3:e:{if(sx(t,t.stateNode.
containerInfo),e===null)throw Error(_(387));r=t.pendingProps;var a=t.memoizedState;i=a.element,Rm(e,t),Cl(t,r,null,n);var o=t.memoizedState;if(r=o.cache,hi(t,$e,r),r!==a.cache&&Nm(t,[$e],n,!0),Tl(),r=
o.element,a.isDehydrated)if(a={element:r,isDehydrated:!1,cache:o.cache},t.updateQueue.baseState=a,t.memoizedState=a,t.flags&256){t=bv(e,t,r,n);break e}else if(r!==i){i=Tn(Error(_(424)),t),Ul(i),t=bv(e,
t,r,n);break e}else for(e=t.stateNode.containerInfo,e.nodeType===9?e=e.body:e=e.nodeName==="HTML"?e.ownerDocument.body:e,_e=kn(e.firstChild),it=t,re=!0,Si=null,Cn=!0,n=rS(t,null,r,n),t.child=n;n;)n.flags=
n.flags&-3|134221824,n=n.sibling;else{if(ga(),r===i){t=Fr(e,t,n);break e}Qe(e,t,r,n)}t=t.child}return t;case 26:return bo(e,t),e===null?(n=Xv(t.type,null,t.pendingProps,null))?t.memoizedState=n:re||(t.
stateNode=IE(t.type,t.pendingProps,vi.current,t)):t.memoizedState=Xv(t.type,e.memoizedProps,t.pendingProps,e.memoizedState),null;case 27:return hm(t),e===null&&re&&(r=t.stateNode=YE(t.type,t.pendingProps,
vi.current),it=t,Cn=!0,i=_e,Ii(t.type)?(m1=i,_e=kn(r.firstChild)):_e=i),Qe(e,t,t.pendingProps.children,n),bo(e,t),e===null&&(t.flags|=4194304),t.child;case 5:return e===null&&re&&((i=r=_e)&&(r=S_(r,t.
type,t.pendingProps,Cn),r!==null?(t.stateNode=r,it=t,_e=kn(r.firstChild),Cn=!1,i=!0):i=!1),i||Ai(t)),hm(t),i=t.type,a=t.pendingProps,o=e!==null?e.memoizedProps:null,r=a.children,c1(i,a)?r=null:o!==null&&
c1(i,o)&&(t.flags|=32),t.memoizedState!==null&&(i=B1(e,t,b4,null,null,n),Wo._currentValue=i),bo(e,t),Qe(e,t,r,n),t.child;case 6:return e===null&&re&&((e=n=_e)&&(n=E_(n,t.pendingProps,Cn),n!==null?(t.stateNode=
n,it=t,_e=null,e=!0):e=!1),e||Ai(t)),null;case 13:return YS(e,t,n);case 4:return sx(t,t.stateNode.containerInfo),r=t.pendingProps,e===null?t.child=Sa(t,null,r,n):Qe(e,t,r,n),t.child;case 11:return fv(
e,t,t.type,t.pendingProps,n);case 7:return r=t.pendingProps,bo(e,t),Qe(e,t,r,n),t.child;case 8:return Qe(e,t,t.pendingProps.children,n),t.child;case 12:return Qe(e,t,t.pendingProps.children,n),t.child;case 10:
return Sv(e,t,n);case 9:return i=t.type._context,r=t.pendingProps.children,ya(t),i=ft(i),r=r(i),t.flags|=1,Qe(e,t,r,n),t.child;case 14:return dv(e,t,t.type,t.pendingProps,n);case 15:return jS(e,t,t.type,
t.pendingProps,n);case 19:return Fm(e,t,n);case 31:return k4(e,t,n);case 22:return VS(e,t,n,t.pendingProps);case 24:return ya(t),r=ft($e),e===null?(i=L1(),i===null&&(i=we,a=q1(),i.pooledCache=a,a.refCount++,
a!==null&&(i.pooledCacheLanes|=n),i=a),t.memoizedState={parent:r,cache:i},I1(t),hi(t,$e,i)):((e.lanes&n)!==0&&(Rm(e,t),Cl(t,null,null,n),Tl()),i=e.memoizedState,a=t.memoizedState,i.parent!==r?(i={parent:r,
cache:r},t.memoizedState=i,t.lanes===0&&(t.memoizedState=t.updateQueue.baseState=i),hi(t,$e,r)):(r=a.cache,hi(t,$e,r),r!==i.cache&&Nm(t,[$e],n,!0))),Qe(e,t,t.pendingProps.children,n),t.child;case 30:return t.
stateNode===null&&(t.stateNode={autoName:null,paired:null,clones:null,ref:null}),r=t.pendingProps,r.name!=null&&r.name!=="auto"?t.flags|=e===null?18882560:18874368:re&&Gx(t),e!==null&&e.memoizedProps.
name!==r.name?t.flags|=4194816:bo(e,t),Qe(e,t,r.children,n),t.child;case 29:throw t.pendingProps}throw Error(_(156,t.tag))}function Lr(e){e.flags|=4}function Kd(e,t,n,r,i){var a;if((a=(e.mode&32)!==0)&&
(a=n===null?Zv(t,r):Zv(t,r)&&(r.src!==n.src||r.srcSet!==n.srcSet)),a){if(e.flags|=16777216,(i&335544128)===i)if(e.stateNode.complete)e.flags|=8192;else if(EE())e.flags|=8192;else throw pa=hx,D1}else e.
flags&=-16777217}function Ev(e,t){if(t.type!=="stylesheet"||(t.state.loading&4)!==0)e.flags&=-16777217;else if(e.flags|=16777216,!QE(t))if(EE())e.flags|=8192;else throw pa=hx,D1}function qc(e,t){t!==null&&
(e.flags|=4),e.flags&16384&&(t=e.tag!==22?b2():536870912,e.lanes|=t,$o|=t)}function xl(e,t){if(!re)switch(e.tailMode){case"visible":break;case"collapsed":for(var n=e.tail,r=null;n!==null;)n.alternate!==
null&&(r=n),n=n.sibling;r===null?t||e.tail===null?e.tail=null:e.tail.sibling=null:r.sibling=null;break;default:for(t=e.tail,n=null;t!==null;)t.alternate!==null&&(n=t),t=t.sibling;n===null?e.tail=null:
n.sibling=null}}function Ne(e){var t=e.alternate!==null&&e.alternate.child===e.child,n=0,r=0;if(t)for(var i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags&1206910976,r|=i.flags&1206910976,
i.return=e,i=i.sibling;else for(i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags,r|=i.flags,i.return=e,i=i.sibling;return e.subtreeFlags|=r,e.childLanes=n,t}function R4(e,t,n){var r=t.pendingProps;
switch(O1(t),t.tag){case 16:case 15:case 0:case 11:case 7:case 8:case 12:case 9:case 14:return Ne(t),null;case 1:return Ne(t),null;case 3:return n=t.stateNode,r=null,e!==null&&(r=e.memoizedState.cache),
t.memoizedState.cache!==r&&(t.flags|=2048),Ur($e),Fo(),n.pendingContext&&(n.context=n.pendingContext,n.pendingContext=null),(e===null||e.child===null)&&(ho(t)?Lr(t):e===null||e.memoizedState.isDehydrated&&
(t.flags&256)===0||(t.flags|=1024,jd())),Ne(t),null;case 26:var i=t.type,a=t.memoizedState;return e===null?(Lr(t),a!==null?(Ne(t),Ev(t,a)):(Ne(t),Kd(t,i,null,r,n))):a?a!==e.memoizedState?(Lr(t),Ne(t),
Ev(t,a)):(Ne(t),t.flags&=-16777217):(e=e.memoizedProps,e!==r&&Lr(t),Ne(t),Kd(t,i,e,r,n)),null;case 27:if(lx(t),n=vi.current,i=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&Lr(t);else{if(!r){
if(t.stateNode===null)throw Error(_(166));return Ne(t),t.subtreeFlags&=-33554433,null}e=xr.current,ho(t)?Ky(t,e):(e=YE(i,r,n),t.stateNode=e,Lr(t))}return Ne(t),t.subtreeFlags&=-33554433,null;case 5:if(lx(
t),i=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&Lr(t);else{if(!r){if(t.stateNode===null)throw Error(_(166));return Ne(t),t.subtreeFlags&=-33554433,null}if(a=xr.current,ho(t))Ky(t,a);else{
var o=jl(vi.current);switch(a){case 1:a=o.createElementNS("http://www.w3.org/2000/svg",i);break;case 2:a=o.createElementNS("http://www.w3.org/1998/Math/MathML",i);break;default:switch(i){case"svg":a=o.
createElementNS("http://www.w3.org/2000/svg",i);break;case"math":a=o.createElementNS("http://www.w3.org/1998/Math/MathML",i);break;case"script":a=o.createElement("div"),a.innerHTML="<script><\/script>",
a=a.removeChild(a.firstChild);break;case"select":a=typeof r.is=="string"?o.createElement("select",{is:r.is}):o.createElement("select"),r.multiple?a.multiple=!0:r.size&&(a.size=r.size);break;default:a=
typeof r.is=="string"?o.createElement(i,{is:r.is}):o.createElement(i)}}a[xt]=t,a[Kt]=r;e:for(o=t.child;o!==null;){if(o.tag===5||o.tag===6)a.appendChild(o.stateNode);else if(o.tag!==4&&o.tag!==27&&o.child!==
null){o.child.return=o,o=o.child;continue}if(o===t)break e;for(;o.sibling===null;){if(o.return===null||o.return===t)break e;o=o.return}o.sibling.return=o.return,o=o.sibling}t.stateNode=a;e:switch(pt(a,
i,r),i){case"button":case"input":case"select":case"textarea":r=!!r.autoFocus;break e;case"img":r=!0;break e;default:r=!1}r&&Lr(t)}}return Ne(t),t.subtreeFlags&=-33554433,Kd(t,t.type,e===null?null:e.memoizedProps,
t.pendingProps,n),null;case 6:if(e&&t.stateNode!=null)e.memoizedProps!==r&&Lr(t);else{if(typeof r!="string"&&t.stateNode===null)throw Error(_(166));if(e=vi.current,ho(t)){if(e=t.stateNode,n=t.memoizedProps,
r=null,i=it,i!==null)switch(i.tag){case 27:case 5:r=i.memoizedProps}e[xt]=t,e=!!(e.nodeValue===n||r!==null&&r.suppressHydrationWarning===!0||LE(e.nodeValue,n)),e||Ai(t,!0)}else e=jl(e).createTextNode(
r),e[xt]=t,t.stateNode=e}return Ne(t),null;case 31:if(n=t.memoizedState,e===null||e.memoizedState!==null){if(r=ho(t),n!==null){if(e===null){if(!r)throw Error(_(318));if(e=t.memoizedState,e=e!==null?e.
dehydrated:null,!e)throw Error(_(557));e[xt]=t}else ga(),(t.flags&128)===0&&(t.memoizedState=null),t.flags|=4;Ne(t),e=!1}else n=jd(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=
n),e=!0;if(!e)return t.flags&256?(on(t),t):(on(t),null);if((t.flags&128)!==0)throw Error(_(558))}return Ne(t),null;case 13:if(r=t.memoizedState,e===null||e.memoizedState!==null&&e.memoizedState.dehydrated!==
null){if(i=ho(t),r!==null&&r.dehydrated!==null){if(e===null){if(!i)throw Error(_(318));if(i=t.memoizedState,i=i!==null?i.dehydrated:null,!i)throw Error(_(317));i[xt]=t}else ga(),(t.flags&128)===0&&(t.
memoizedState=null),t.flags|=4;Ne(t),i=!1}else i=jd(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=i),i=!0;if(!i)return t.flags&256?(on(t),t):(on(t),null)}return on(t),(t.flags&128)!==
0?(t.lanes=n,t):(n=r!==null,e=e!==null&&e.memoizedState!==null,n&&(r=t.child,i=null,r.alternate!==null&&r.alternate.memoizedState!==null&&r.alternate.memoizedState.cachePool!==null&&(i=r.alternate.memoizedState.
cachePool.pool),a=null,r.memoizedState!==null&&r.memoizedState.cachePool!==null&&(a=r.memoizedState.cachePool.pool),a!==i&&(r.flags|=2048)),n!==e&&n&&(t.child.flags|=8192),qc(t,t.updateQueue),Ne(t),null);case 4:
return Fo(),e===null&&lp(t.stateNode.containerInfo),t.flags|=67108864,Ne(t),null;case 10:return Ur(t.type),Ne(t),null;case 19:if(U1(t),r=t.memoizedState,r===null)return Ne(t),null;if(i=(t.flags&128)!==
0,a=r.rendering,a===null)if(i)xl(r,!1);else{if(He!==0||e!==null&&(e.flags&128)!==0)for(e=t.child;e!==null;){if(a=bx(e),a!==null){for(t.flags|=128,xl(r,!1),e=a.updateQueue,t.updateQueue=e,qc(t,e),t.subtreeFlags=
0,e=n,n=t.child;n!==null;)K2(n,e),n=n.sibling;return Bl(t,mt.current&1|2),re&&Dr(t,r.treeForkCount),t.child}e=e.sibling}r.tail!==null&&un()>Nx&&(t.flags|=128,i=!0,xl(r,!1),t.lanes=4194304)}else{if(!i)
if(e=bx(a),e!==null){if(t.flags|=128,i=!0,e=e.updateQueue,t.updateQueue=e,qc(t,e),xl(r,!0),r.tail===null&&r.tailMode!=="collapsed"&&r.tailMode!=="visible"&&!a.alternate&&!re)return Ne(t),null}else 2*un()-
r.renderingStartTime>Nx&&n!==536870912&&(t.flags|=128,i=!0,xl(r,!1),t.lanes=4194304);r.isBackwards?(a.sibling=t.child,t.child=a):(e=r.last,e!==null?e.sibling=a:t.child=a,r.last=a)}if(r.tail!==null){e=
r.tail;e:{for(n=e;n!==null;){if(n.alternate!==null){n=!1;break e}n=n.sibling}n=!0}return r.rendering=e,r.tail=e.sibling,r.renderingStartTime=un(),e.sibling=null,a=mt.current,a=i?a&1|2:a&1,r.tailMode===
"visible"||r.tailMode==="collapsed"||!n||re?Bl(t,a):(n=a,Re(ht,t),Re(mt,n),Mt===null&&(Mt=t)),re&&Dr(t,r.treeForkCount),e}return Ne(t),null;case 22:case 23:return on(t),z1(),r=t.memoizedState!==null,e!==
null?e.memoizedState!==null!==r&&(t.flags|=8192):r&&(t.flags|=8192),r?(n&536870912)!==0&&(t.flags&128)===0&&(Ne(t),t.subtreeFlags&6&&(t.flags|=8192)):Ne(t),n=t.updateQueue,n!==null&&qc(t,n.retryQueue),
n=null,e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),r=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(r=t.memoizedState.cachePool.
pool),r!==n&&(t.flags|=2048),e!==null&&dt(ma),null;case 24:return n=null,e!==null&&(n=e.memoizedState.cache),t.memoizedState.cache!==n&&(t.flags|=2048),Ur($e),Ne(t),null;case 25:return null;case 30:return t.
flags|=33554432,Ne(t),null}throw Error(_(156,t.tag))}function A4(e,t){switch(O1(t),t.tag){case 1:return e=t.flags,e&65536?(t.flags=e&-65537|128,t):null;case 3:return Ur($e),Fo(),e=t.flags,(e&65536)!==
0&&(e&128)===0?(t.flags=e&-65537|128,t):null;case 26:case 27:case 5:return lx(t),null;case 31:if(t.memoizedState!==null){if(on(t),t.alternate===null)throw Error(_(340));ga()}return e=t.flags,e&65536?(t.
flags=e&-65537|128,t):null;case 13:if(on(t),e=t.memoizedState,e!==null&&e.dehydrated!==null){if(t.alternate===null)throw Error(_(340));ga()}return e=t.flags,e&65536?(t.flags=e&-65537|128,t):null;case 19:
return U1(t),e=t.flags,e&65536?(t.flags=e&-65537|128,e=t.memoizedState,e!==null&&(e.rendering=null,e.tail=null),t.flags|=4,t):null;case 4:return Fo(),null;case 10:return Ur(t.type),null;case 22:case 23:
return on(t),z1(),e!==null&&dt(ma),e=t.flags,e&65536?(t.flags=e&-65537|128,t):null;case 24:return Ur($e),null;case 25:return null;default:return null}}function XS(e,t){switch(O1(t),t.tag){case 3:Ur($e),
Fo();break;case 26:case 27:case 5:lx(t);break;case 4:Fo();break;case 31:t.memoizedState!==null&&on(t);break;case 13:on(t);break;case 19:U1(t);break;case 10:Ur(t.type);break;case 22:case 23:on(t),z1(),
e!==null&&dt(ma);break;case 24:Ur($e)}}function ru(e,t){try{var n=t.updateQueue,r=n!==null?n.lastEffect:null;if(r!==null){var i=r.next;n=i;do{if((n.tag&e)===e){r=void 0;var a=n.create,o=n.inst;r=a(),o.
destroy=r}n=n.next}while(n!==i)}}catch(s){ye(t,t.return,s)}}function qi(e,t,n){try{var r=t.updateQueue,i=r!==null?r.lastEffect:null;if(i!==null){var a=i.next;r=a;do{if((r.tag&e)===e){var o=r.inst,s=o.
destroy;if(s!==void 0){o.destroy=void 0,i=t;var l=n,u=s;try{u()}catch(c){ye(i,l,c)}}}r=r.next}while(r!==a)}}catch(c){ye(t,t.return,c)}}function KS(e){var t=e.updateQueue;if(t!==null){var n=e.stateNode;
try{aS(t,n)}catch(r){ye(e,e.return,r)}}}function QS(e,t,n){n.props=wa(e.type,e.memoizedProps),n.state=e.memoizedState;try{n.componentWillUnmount()}catch(r){ye(e,t,r)}}function ar(e,t){try{var n=e.ref;
if(n!==null){switch(e.tag){case 26:case 27:case 5:var r=e.stateNode;break;case 30:var i=e.stateNode,a=Br(e.memoizedProps,i);(i.ref===null||i.ref.name!==a)&&(i.ref=BE(a)),r=i.ref;break;case 7:if(e.stateNode===
null){var o=new mn(e);Xt(e.child,!1,y_,o,void 0,void 0),e.stateNode=o}r=e.stateNode;break;default:r=e.stateNode}typeof n=="function"?e.refCleanup=n(r):n.current=r}}catch(s){ye(e,t,s)}}function ct(e,t){
var n=e.ref,r=e.refCleanup;if(n!==null)if(typeof r=="function")try{r()}catch(i){ye(e,t,i)}finally{e.refCleanup=null,e=e.alternate,e!=null&&(e.refCleanup=null)}else if(typeof n=="function")try{n(null)}catch(i){
ye(e,t,i)}else n.current=null}function wx(e,t){if((e.tag===5||e.tag===27||e.tag===6)&&e.alternate===null&&t!==null)for(var n=0;n<t.length;n++)jE(e.stateNode,t[n])}function wv(e){for(var t=e.return;t!==
null&&(tp(t)&&jE(e.stateNode,t.stateNode),!ep(t));)t=t.return}function _l(e){for(var t=e.return;t!==null&&(tp(t)&&v_(e.stateNode,t.stateNode),!ep(t));)t=t.return}function ep(e){return e.tag===5||e.tag===
3||e.tag===27}function tp(e){return e&&e.tag===7&&e.stateNode!==null}function jm(e){var t=e.type,n=e.memoizedProps,r=e.stateNode;try{e:switch(t){case"button":case"input":case"select":case"textarea":n.
autoFocus&&r.focus();break e;case"img":n.src?r.src=n.src:n.srcSet&&(r.srcset=n.srcSet)}}catch(i){ye(e,e.return,i)}}function Qd(e,t,n){try{var r=e.stateNode;t_(r,e.type,n,t),r[Kt]=t}catch(i){ye(e,e.return,
i)}}function ZS(e){return e.tag===5||e.tag===3||e.tag===26||e.tag===27&&Ii(e.type)||e.tag===4}function Zd(e){e:for(;;){for(;e.sibling===null;){if(e.return===null||ZS(e.return))return null;e=e.return}for(e.
sibling.return=e.return,e=e.sibling;e.tag!==5&&e.tag!==6&&e.tag!==18;){if(e.tag===27&&Ii(e.type)||e.flags&2||e.child===null||e.tag===4)continue e;e.child.return=e,e=e.child}if(!(e.flags&2))return e.stateNode}}
function Vm(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?(n.nodeType===9?n.body:n.nodeName==="HTML"?n.ownerDocument.body:n).insertBefore(i,t):(t=n.nodeType===9?n.body:n.nodeName==="HTML"?n.ownerDocument.
body:n,t.appendChild(i),n=n._reactRootContainer,n!=null||t.onclick!==null||(t.onclick=lr)),wx(e,r),ce=!0;else if(i!==4&&(i===27&&(wx(e,r),r=null,Ii(e.type)&&(n=e.stateNode,t=null)),e=e.child,e!==null))
for(Vm(e,t,n,r),e=e.sibling;e!==null;)Vm(e,t,n,r),e=e.sibling}function Mx(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?n.insertBefore(i,t):n.appendChild(i),wx(e,r),ce=!0;else if(i!==4&&(i===27&&
(wx(e,r),r=null,Ii(e.type)&&(n=e.stateNode)),e=e.child,e!==null))for(Mx(e,t,n,r),e=e.sibling;e!==null;)Mx(e,t,n,r),e=e.sibling}function JS(e){var t=e.stateNode,n=e.memoizedProps;try{for(var r=e.type,i=t.
attributes;i.length;)t.removeAttributeNode(i[0]);pt(t,r,n),t[xt]=e,t[Kt]=n}catch(a){ye(e,e.return,a)}}var Tx=!1,sn=null;function Mv(e){(e.tag===30||(e.subtreeFlags&33554432)!==0)&&(Tx=!0)}var or=null;
function Tv(){var e=or;return or=null,e}var Vt=0;function as(e,t,n,r,i){return Vt=0,WS(e.child,t,n,r,i)}function WS(e,t,n,r,i){for(var a=!1;e!==null;){if(e.tag===5){var o=e.stateNode;if(r!==null){var s=x1(
o);r.push(s),s.view&&(a=!0)}else a||x1(o).view&&(a=!0);Tx=!0,zE(o,Vt===0?t:t+"_"+Vt,n),Vt++}else(e.tag!==22||e.memoizedState===null)&&(e.tag===30&&i||WS(e.child,t,n,r,i)&&(a=!0));e=e.sibling}return a}
function dr(e,t){for(;e!==null;)e.tag===5?UE(e.stateNode,e.memoizedProps):(e.tag!==22||e.memoizedState===null)&&(e.tag===30&&t||dr(e.child,t)),e=e.sibling}function Zc(e){if((e.subtreeFlags&18874368)!==
0)for(e=e.child;e!==null;){if((e.tag!==22||e.memoizedState===null)&&(Zc(e),e.tag===30&&(e.flags&18874368)!==0&&e.stateNode.paired)){var t=e.memoizedProps;if(t.name==null||t.name==="auto")throw Error(_(
544));var n=t.name;t=Yr(t.default,t.share),t!=="none"&&(as(e,n,t,null,!1)||dr(e.child,!1))}e=e.sibling}}function Ym(e,t){if(e.tag===30){var n=e.stateNode,r=e.memoizedProps,i=Br(r,n),a=Yr(r.default,n.paired?
r.share:r.enter);a!=="none"?as(e,i,a,null,!1)?(Zc(e),n.paired||t||Xo(e,r.onEnter)):dr(e.child,!1):Zc(e)}else if((e.subtreeFlags&33554432)!==0)for(e=e.child;e!==null;)Ym(e,t),e=e.sibling;else Zc(e)}function $m(e){
if(sn!==null&&sn.size!==0){var t=sn;if((e.subtreeFlags&18874368)!==0)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&(e.flags&18874368)!==0){var n=e.memoizedProps,r=n.name;
if(r!=null&&r!=="auto"){var i=t.get(r);if(i!==void 0){var a=Yr(n.default,n.share);if(a!=="none"&&(as(e,r,a,null,!1)?(a=e.stateNode,i.paired=a,a.paired=i,Xo(e,n.onShare)):dr(e.child,!1)),t.delete(r),t.
size===0)break}}}$m(e)}e=e.sibling}}}function Xm(e){if(e.tag===30){var t=e.memoizedProps,n=Br(t,e.stateNode),r=sn!==null?sn.get(n):void 0,i=Yr(t.default,r!==void 0?t.share:t.exit);i!=="none"&&(as(e,n,
i,null,!1)?r!==void 0?(i=e.stateNode,r.paired=i,i.paired=r,sn.delete(n),Xo(e,t.onShare)):Xo(e,t.onExit):dr(e.child,!1)),sn!==null&&$m(e)}else if((e.subtreeFlags&33554432)!==0)for(e=e.child;e!==null;)Xm(
e),e=e.sibling;else sn!==null&&$m(e)}function eE(e){for(e=e.child;e!==null;){if(e.tag===30){var t=e.memoizedProps,n=Br(t,e.stateNode);t=Yr(t.default,t.update),e.flags&=-5,t!=="none"&&as(e,n,t,e.memoizedState=
[],!1)}else(e.subtreeFlags&33554432)!==0&&eE(e);e=e.sibling}}function Km(e){if((e.subtreeFlags&18874368)!==0)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&(e.flags&18874368)!==
0){var t=e.stateNode;t.paired!==null&&(t.paired=null,dr(e.child,!1))}Km(e)}e=e.sibling}}function Jc(e){if(e.tag===30)e.stateNode.paired=null,dr(e.child,!1),Km(e);else if((e.subtreeFlags&33554432)!==0)
for(e=e.child;e!==null;)Jc(e),e=e.sibling;else Km(e)}function tE(e){for(e=e.child;e!==null;)e.tag===30?dr(e.child,!1):(e.subtreeFlags&33554432)!==0&&tE(e),e=e.sibling}function np(e,t,n,r,i,a,o){for(var s=!1;t!==
null;){if(t.tag===5){var l=t.stateNode;if(a!==null&&Vt<a.length){var u=a[Vt],c=x1(l);(u.view||c.view)&&(s=!0);var x;if(x=(e.flags&4)===0)if(c.clip)x=!0;else{x=u.rect;var f=c.rect;x=x.y!==f.y||x.x!==f.
x||x.height!==f.height||x.width!==f.width}x&&(e.flags|=4),c.abs?c=!u.abs:(u=u.rect,c=c.rect,c=u.height!==c.height||u.width!==c.width),c&&(e.flags|=32)}else e.flags|=32;(e.flags&4)!==0&&zE(l,Vt===0?n:n+
"_"+Vt,i),s&&(e.flags&4)!==0||(or===null&&(or=[]),or.push(l,Vt===0?r:r+"_"+Vt,t.memoizedProps)),Vt++}else(t.tag!==22||t.memoizedState===null)&&(t.tag===30&&o?e.flags|=t.flags&32:np(e,t.child,n,r,i,a,o)&&
(s=!0));t=t.sibling}return s}function nE(e,t){for(e=e.child;e!==null;){if(e.tag===30){var n=e.memoizedProps,r=e.stateNode,i=Br(n,r),a=Yr(n.default,n.update);if(t){r=r.clones;var o=r===null?null:r.map(
s_)}else o=e.memoizedState,e.memoizedState=null;r=e;var s=e.child;Vt=0,i=np(r,s,i,i,a,o,!1),(e.flags&4)!==0&&i&&(t||Xo(e,n.onUpdate))}else(e.subtreeFlags&33554432)!==0&&nE(e,t);e=e.sibling}}var tt=!1,
de=!1,nr=!1,Jd=!1,Cv=typeof WeakSet=="function"?WeakSet:Set,nt=null,rr=!1,yl=!1,Cx=!1,Qm=!1;function O4(e,t,n){if(e=e.containerInfo,l1=es,e=H2(e),N1(e)){if("selectionStart"in e)var r={start:e.selectionStart,
end:e.selectionEnd};else e:{r=(r=e.ownerDocument)&&r.defaultView||window;var i=r.getSelection&&r.getSelection();if(i&&i.rangeCount!==0){r=i.anchorNode;var a=i.anchorOffset,o=i.focusNode;i=i.focusOffset;
try{r.nodeType,o.nodeType}catch{r=null;break e}var s=0,l=-1,u=-1,c=0,x=0,f=e,d=null;t:for(;;){for(var m;f!==r||a!==0&&f.nodeType!==3||(l=s+a),f!==o||i!==0&&f.nodeType!==3||(u=s+i),f.nodeType===3&&(s+=
f.nodeValue.length),(m=f.firstChild)!==null;)d=f,f=m;for(;;){if(f===e)break t;if(d===r&&++c===a&&(l=s),d===o&&++x===i&&(u=s),(m=f.nextSibling)!==null)break;f=d,d=f.parentNode}f=m}r=l===-1||u===-1?null:
{start:l,end:u}}else r=null}r=r||{start:0,end:0}}else r=null;for(u1={focusedElem:e,selectionRange:r},es=!1,n=(n&335544064)===n,nt=t,t=n?9270:1024;nt!==null;){if(e=nt,n&&(r=e.deletions,r!==null))for(a=
0;a<r.length;a++)n&&Xm(r[a]);if(e.alternate===null&&(e.flags&2)!==0)n&&Mv(e),Lc(n);else{if(e.tag===22){if(r=e.alternate,e.memoizedState!==null){r!==null&&r.memoizedState===null&&n&&Xm(r),Lc(n);continue}else if(r!==
null&&r.memoizedState!==null){n&&Mv(e),Lc(n);continue}}r=e.child,(e.subtreeFlags&t)!==0&&r!==null?(r.return=e,nt=r):(n&&eE(e),Lc(n))}}sn=null}function Lc(e){for(;nt!==null;){var t=nt,n=e,r=t.alternate,
i=t.flags;switch(t.tag){case 0:case 11:case 15:break;case 1:if((i&1024)!==0&&r!==null){n=void 0,i=r.memoizedProps,r=r.memoizedState;var a=t.stateNode;try{var o=wa(t.type,i);n=a.getSnapshotBeforeUpdate(
o,r),a.__reactInternalSnapshotBeforeUpdate=n}catch(s){ye(t,t.return,s)}}break;case 3:if((i&1024)!==0){if(r=t.stateNode.containerInfo,n=r.nodeType,n===9)f1(r);else if(n===1)switch(r.nodeName){case"HEAD":case"\
HTML":case"BODY":f1(r);break;default:r.textContent=""}}break;case 5:case 26:case 27:case 6:case 4:case 17:break;case 30:n&&r!==null&&(n=Br(r.memoizedProps,r.stateNode),i=t.memoizedProps,i=Yr(i.default,
i.update),i!=="none"&&as(r,n,i,r.memoizedState=[],!0));break;default:if((i&1024)!==0)throw Error(_(163))}if(r=t.sibling,r!==null){r.return=t.return,nt=r;break}nt=t.return}}function rE(e,t,n){var r=n.flags;
switch(n.tag){case 0:case 11:case 15:ir(e,n),r&4&&ru(5,n);break;case 1:if(ir(e,n),r&4)if(e=n.stateNode,t===null)try{e.componentDidMount()}catch(o){ye(n,n.return,o)}else{var i=wa(n.type,t.memoizedProps);
t=t.memoizedState;try{e.componentDidUpdate(i,t,e.__reactInternalSnapshotBeforeUpdate)}catch(o){ye(n,n.return,o)}}r&64&&KS(n),r&512&&ar(n,n.return);break;case 3:if(ir(e,n),r&64&&(e=n.updateQueue,e!==null)){
if(t=null,n.child!==null)switch(n.child.tag){case 27:case 5:t=n.child.stateNode;break;case 1:t=n.child.stateNode}try{aS(e,t)}catch(o){ye(n,n.return,o)}}break;case 27:t===null&&r&4&&JS(n);case 26:case 5:
ir(e,n),t===null&&r&4&&jm(n),r&512&&ar(n,n.return);break;case 12:ir(e,n);break;case 31:ir(e,n),r&4&&sE(e,n);break;case 13:ir(e,n),r&4&&lE(e,n),r&64&&(e=n.memoizedState,e!==null&&(e=e.dehydrated,e!==null&&
(n=j4.bind(null,n),w_(e,n))));break;case 22:if(r=n.memoizedState!==null||tt,!r){var a=t!==null&&t.memoizedState!==null||de;t=tt,i=de,tt=r,(de=a)&&!i?(r=2,(n.subtreeFlags&8772)!==0&&(r|=1),zn(e,n,r)):ir(
e,n),tt=t,de=i}break;case 30:ir(e,n),r&512&&ar(n,n.return);break;case 7:r&512&&ar(n,n.return);default:ir(e,n)}}function Zm(e,t){for(e=e.child;e!==null;)iE(e,t),e=e.sibling}function iE(e,t){switch(e.tag){case 5:case 26:
try{var n=e.stateNode;if(t){var r=n.style;typeof r.setProperty=="function"?r.setProperty("display","none","important"):r.display="none"}else{var i=e.stateNode,a=e.memoizedProps.style,o=a!=null&&a.hasOwnProperty(
"display")?a.display:null;i.style.display=o==null||typeof o=="boolean"?"":(""+o).trim()}}catch(l){ye(e,e.return,l)}Jm(e,t);break;case 6:try{e.stateNode.nodeValue=t?"":e.memoizedProps,ce=!0}catch(l){ye(
e,e.return,l)}break;case 18:try{var s=e.stateNode;t?Gv(s,!0):Gv(e.stateNode,!1)}catch(l){ye(e,e.return,l)}break;case 22:case 23:e.memoizedState===null&&Zm(e,t);break;default:Zm(e,t)}}function Jm(e,t){
if(e.subtreeFlags&67108864)for(e=e.child;e!==null;){e:{var n=e,r=t;switch(n.tag){case 4:iE(n,r);break e;case 22:n.memoizedState===null&&Jm(n,r);break e;default:Jm(n,r)}}e=e.sibling}}function aE(e){var t=e.
alternate;t!==null&&(e.alternate=null,aE(t)),e.child=null,e.deletions=null,e.sibling=null,e.tag===5&&(t=e.stateNode,t!==null&&Ix(t)),e.stateNode=null,e.return=null,e.dependencies=null,e.memoizedProps=
null,e.memoizedState=null,e.pendingProps=null,e.stateNode=null,e.updateQueue=null}var De=null,Ft=!1;function In(e,t,n){for(n=n.child;n!==null;)oE(e,t,n),n=n.sibling}function oE(e,t,n){if(cn&&typeof cn.
onCommitFiberUnmount=="function")try{cn.onCommitFiberUnmount(Ql,n)}catch{}switch(n.tag){case 26:de||ct(n,t),In(e,t,n),n.memoizedState?n.memoizedState.count--:n.stateNode&&!de&&(n=n.stateNode,n.parentNode.
removeChild(n));break;case 27:de||ct(n,t),_l(n);var r=De,i=Ft;Ii(n.type)&&(De=n.stateNode,Ft=!1),In(e,t,n),$E(n.stateNode,n.type,n.memoizedProps),De=r,Ft=i;break;case 5:de||ct(n,t),_l(n);case 6:if(n.tag===
6&&_l(n),r=De,i=Ft,De=null,In(e,t,n),De=r,Ft=i,De!==null)if(Ft)try{(De.nodeType===9?De.body:De.nodeName==="HTML"?De.ownerDocument.body:De).removeChild(n.stateNode),ce=!0}catch(a){ye(n,t,a)}else try{De.
removeChild(n.stateNode),ce=!0}catch(a){ye(n,t,a)}break;case 18:De!==null&&(Ft?(e=De,Hv(e.nodeType===9?e.body:e.nodeName==="HTML"?e.ownerDocument.body:e,n.stateNode),ts(e)):Hv(De,n.stateNode));break;case 4:
r=De,i=Ft,De=n.stateNode.containerInfo,Ft=!0,In(e,t,n),De=r,Ft=i;break;case 0:case 11:case 14:case 15:qi(2,n,t),de||qi(4,n,t),In(e,t,n);break;case 1:de||(ct(n,t),r=n.stateNode,typeof r.componentWillUnmount==
"function"&&QS(n,t,r)),In(e,t,n);break;case 21:In(e,t,n);break;case 22:de=(r=de)||n.memoizedState!==null,In(e,t,n),de=r;break;case 30:ct(n,t),In(e,t,n);break;case 7:de||ct(n,t),In(e,t,n);break;default:
In(e,t,n)}}function sE(e,t){if(t.memoizedState===null&&(e=t.alternate,e!==null&&(e=e.memoizedState,e!==null))){e=e.dehydrated;try{ts(e)}catch(n){ye(t,t.return,n)}}}function lE(e,t){if(t.memoizedState===
null&&(e=t.alternate,e!==null&&(e=e.memoizedState,e!==null&&(e=e.dehydrated,e!==null))))try{ts(e)}catch(n){ye(t,t.return,n)}}function q4(e){switch(e.tag){case 31:case 13:case 19:var t=e.stateNode;return t===
null&&(t=e.stateNode=new Cv),t;case 22:return e=e.stateNode,t=e._retryCache,t===null&&(t=e._retryCache=new Cv),t;default:throw Error(_(435,e.tag))}}function Dc(e,t){var n=q4(e);t.forEach(function(r){if(!n.
has(r)){n.add(r);var i=V4.bind(null,e,r);r.then(i,i)}})}function Ot(e,t,n){var r=t.deletions;if(r!==null)for(var i=0;i<r.length;i++){var a=r[i],o=e,s=t,l=s;e:for(;l!==null;){switch(l.tag){case 27:if(Ii(
l.type)){De=l.stateNode,Ft=!1;break e}break;case 5:De=l.stateNode,Ft=!1;break e;case 3:case 4:De=l.stateNode.containerInfo,Ft=!0;break e}l=l.return}if(De===null)throw Error(_(160));oE(o,s,a),De=null,Ft=
!1,o=a.alternate,o!==null&&(o.return=null),a.return=null}if(t.subtreeFlags&13886)for(t=t.child;t!==null;)uE(t,e,n),t=t.sibling}var Un=null;function uE(e,t,n){var r=e.alternate,i=e.flags;switch(e.tag){case 0:case 11:case 14:case 15:
if(i&4&&(r=e.updateQueue,r=r!==null?r.events:null,r!==null))for(var a=0;a<r.length;a++){var o=r[a];o.ref.impl=o.nextImpl}Ot(t,e,n),qt(e),i&4&&(qi(3,e,e.return),ru(3,e),qi(5,e,e.return));break;case 1:Ot(
t,e,n),qt(e),i&512&&(de||r===null||ct(r,r.return)),i&64&&tt&&(e=e.updateQueue,e!==null&&(t=e.callbacks,t!==null&&(n=e.shared.hiddenCallbacks,e.shared.hiddenCallbacks=n===null?t:n.concat(t))));break;case 26:
if(a=Un,Ot(t,e,n),qt(e),i&512&&(de||r===null||ct(r,r.return)),i&4)if(i=r!==null?r.memoizedState:null,n=e.memoizedState,r===null)if(n===null)if(e.stateNode===null)if(tt)e.stateNode=IE(e.type,e.memoizedProps,
t.containerInfo,e);else{e:{t=e.type,n=e.memoizedProps,i=a.ownerDocument||a;t:switch(t){case"title":r=i.getElementsByTagName("title")[0],(!r||r[Wl]||r[xt]||r.namespaceURI==="http://www.w3.org/2000/svg"||
r.hasAttribute("itemprop"))&&(r=i.createElement(t),i.head.insertBefore(r,i.querySelector("head > title"))),pt(r,t,n),r[xt]=e,rt(r),t=r;break e;case"link":if(a=Qv("link","href",i).get(t+(n.href||""))){
for(o=0;o<a.length;o++)if(r=a[o],r.getAttribute("href")===(n.href==null||n.href===""?null:n.href)&&r.getAttribute("rel")===(n.rel==null?null:n.rel)&&r.getAttribute("title")===(n.title==null?null:n.title)&&
r.getAttribute("crossorigin")===(n.crossOrigin==null?null:n.crossOrigin)){a.splice(o,1);break t}}r=i.createElement(t),pt(r,t,n),i.head.appendChild(r);break;case"meta":if(a=Qv("meta","content",i).get(t+
(n.content||""))){for(o=0;o<a.length;o++)if(r=a[o],r.getAttribute("content")===(n.content==null?null:""+n.content)&&r.getAttribute("name")===(n.name==null?null:n.name)&&r.getAttribute("property")===(n.
property==null?null:n.property)&&r.getAttribute("http-equiv")===(n.httpEquiv==null?null:n.httpEquiv)&&r.getAttribute("charset")===(n.charSet==null?null:n.charSet)){a.splice(o,1);break t}}r=i.createElement(
t),pt(r,t,n),i.head.appendChild(r);break;default:throw Error(_(468,t))}r[xt]=e,rt(r),t=r}e.stateNode=t}else tt||p1(a,e.type,e.stateNode);else e.stateNode=Kv(a,n,e.memoizedProps);else i!==n?(i===null?(t=
r.stateNode,t===null||de||t.parentNode.removeChild(t)):i.count--,n===null?tt||p1(a,e.type,e.stateNode):Kv(a,n,e.memoizedProps)):n===null&&e.stateNode!==null&&Qd(e,e.memoizedProps,r.memoizedProps);break;case 27:
Ot(t,e,n),qt(e),i&512&&(de||r===null||ct(r,r.return)),r!==null&&i&4&&Qd(e,e.memoizedProps,r.memoizedProps);break;case 5:if(a=nr,nr=!1,Ot(t,e,n),nr=a,qt(e),i&512&&(de||r===null||ct(r,r.return)),e.flags&
32){t=e.stateNode;try{Vo(t,""),ce=!0}catch(c){ye(e,e.return,c)}}i&4&&e.stateNode!=null&&(t=e.memoizedProps,Qd(e,t,r!==null?r.memoizedProps:t)),i&1024&&(Jd=!0);break;case 6:if(Ot(t,e,n),qt(e),i&4){if(e.
stateNode===null)throw Error(_(162));t=e.memoizedProps,n=e.stateNode;try{n.nodeValue=t,ce=!0}catch(c){ye(e,e.return,c)}}break;case 3:if(ce=!1,nx=null,a=Un,Un=Vl(t.containerInfo),Ot(t,e,n),Un=a,qt(e),i&
4&&r!==null&&r.memoizedState.isDehydrated)try{ts(t.containerInfo)}catch(c){ye(e,e.return,c)}Jd&&(Jd=!1,cE(e)),ce=!1;break;case 4:i=nr,nr=tt,r=Oy(),a=Un,Un=Vl(e.stateNode.containerInfo),Ot(t,e,n),qt(e),
Un=a,ce&&yl&&(Cx=!0),ce=r,nr=i;break;case 12:Ot(t,e,n),qt(e);break;case 31:Ot(t,e,n),qt(e),i&4&&(t=e.updateQueue,t!==null&&(e.updateQueue=null,Dc(e,t)));break;case 13:Ot(t,e,n),qt(e),e.child.flags&8192&&
e.memoizedState!==null!=(r!==null&&r.memoizedState!==null)&&(Kx=un()),i&4&&(t=e.updateQueue,t!==null&&(e.updateQueue=null,Dc(e,t)));break;case 22:a=e.memoizedState!==null,o=r!==null&&r.memoizedState!==
null;var s=tt,l=de,u=nr;tt=s||a,nr=u||a,de=l||o,Ot(t,e,n),de=l,nr=u,tt=s,qt(e),i&8192&&(t=e.stateNode,t._visibility=a?t._visibility&-2:t._visibility|1,!a||r===null||o||tt||de||(t=o||de,n=tt,r=de,tt=a||
tt,de=t,ci(e,2),tt=n,de=r),!a&&nr||Zm(e,a)),i&4&&(t=e.updateQueue,t!==null&&(n=t.retryQueue,n!==null&&(t.retryQueue=null,Dc(e,n))));break;case 19:Ot(t,e,n),qt(e),i&4&&(t=e.updateQueue,t!==null&&(e.updateQueue=
null,Dc(e,t)));break;case 30:i&512&&(de||r===null||ct(r,r.return)),i=Oy(),a=yl,o=(n&335544064)===n,s=e.memoizedProps,yl=o&&Yr(s.default,s.update)!=="none",Ot(t,e,n),qt(e),o&&r!==null&&ce&&(e.flags|=4),
yl=a,ce=i;break;case 21:break;case 7:i&512&&(de||r===null||ct(r,r.return)),r&&r.stateNode!==null&&(r.stateNode._fragmentFiber=e);default:Ot(t,e,n),qt(e)}}function qt(e){var t=e.flags;if(t&2){try{for(var n,
r=e.return;r!==null;){if(ZS(r)){n=r;break}r=r.return}r=null;for(var i=e.return;i!==null;){if(tp(i)){var a=i.stateNode;r===null?r=[a]:r.push(a)}if(ep(i))break;i=i.return}var o=r;if(n==null)throw Error(
_(160));switch(n.tag){case 27:var s=n.stateNode,l=Zd(e);Mx(e,l,s,o);break;case 5:var u=n.stateNode;n.flags&32&&(Vo(u,""),n.flags&=-33);var c=Zd(e);Mx(e,c,u,o);break;case 3:case 4:var x=n.stateNode.containerInfo,
f=Zd(e);Vm(e,f,x,o);break;default:throw Error(_(161))}}catch(d){ye(e,e.return,d)}e.flags&=-3}t&4096&&(e.flags&=-4097)}function cE(e){if(e.subtreeFlags&1024)for(e=e.child;e!==null;){var t=e;cE(t),t.tag===
5&&t.flags&1024&&(t=t.stateNode,es=!0,t.reset(),es=!1),e=e.sibling}}function go(e,t){if(t.subtreeFlags&9270)for(t=t.child;t!==null;)xE(t,e),t=t.sibling;else nE(t,!1)}function xE(e,t){var n=e.alternate;
if(n===null)Ym(e,!1);else switch(e.tag){case 3:if(Qm=rr=!1,Tv(),go(t,e),!rr&&!Cx){if(e=or,e!==null)for(var r=0;r<e.length;r+=3){n=e[r];var i=e[r+1];UE(n,e[r+2]),n=n.ownerDocument.documentElement,n!==null&&
n.animate({opacity:[0,0],pointerEvents:["none","none"]},{duration:0,fill:"forwards",pseudoElement:"::view-transition-group("+i+")"})}e=t.containerInfo,e=e.nodeType===9?e.documentElement:e.ownerDocument.
documentElement,e!==null&&e.style.viewTransitionName===""&&(e.style.viewTransitionName="none",e.animate({opacity:[0,0],pointerEvents:["none","none"]},{duration:0,fill:"forwards",pseudoElement:"::view-\
transition-group(root)"}),e.animate({width:[0,0],height:[0,0]},{duration:0,fill:"forwards",pseudoElement:"::view-transition"})),Qm=!0}or=null;break;case 5:go(t,e);break;case 4:r=rr,rr=!1,go(t,e),rr&&(Cx=
!0),rr=r;break;case 22:e.memoizedState===null&&(n.memoizedState!==null?Ym(e,!1):go(t,e));break;case 30:r=rr,i=Tv(),rr=!1,go(t,e),rr&&(e.flags|=4);var a=e.memoizedProps,o=e.stateNode;t=Br(a,o),o=Br(n.memoizedProps,
o);var s=Yr(a.default,a.update);s==="none"?t=!1:(a=n.memoizedState,n.memoizedState=null,n=e.child,Vt=0,t=np(e,n,t,o,s,a,!0),Vt!==(a===null?0:a.length)&&(e.flags|=32)),(e.flags&4)!==0&&t?(Xo(e,e.memoizedProps.
onUpdate),or=i):i!==null&&(i.push.apply(i,or),or=i),rr=(e.flags&32)!==0?!0:r;break;default:go(t,e)}}function ir(e,t){if(t.subtreeFlags&8772)for(t=t.child;t!==null;)rE(e,t.alternate,t),t=t.sibling}function ci(e,t){
for(e=e.child;e!==null;){var n=e,r=t;switch(n.tag){case 0:case 11:case 14:case 15:qi(4,n,n.return),ci(n,r);break;case 1:ct(n,n.return);var i=n.stateNode;typeof i.componentWillUnmount=="function"&&QS(n,
n.return,i),ci(n,r);break;case 27:(r&2)!==0&&$E(n.stateNode,n.type,n.memoizedProps);case 5:ct(n,n.return),n.tag!==5&&n.tag!==27||_l(n),ci(n,r);break;case 6:_l(n);break;case 26:ct(n,n.return),i=n.stateNode,
n.memoizedState!==null||i===null||de||i.parentNode.removeChild(i),ci(n,r);break;case 22:n.memoizedState===null&&ci(n,r);break;case 30:ct(n,n.return),ci(n,r);break;case 7:ct(n,n.return);default:ci(n,r)}
e=e.sibling}}function zn(e,t,n){for(n=(t.subtreeFlags&8772)!==0?n:n&-2,t=t.child;t!==null;){var r=t.alternate,i=e,a=t,o=a.flags,s=(n&1)!==0;switch(a.tag){case 0:case 11:case 15:zn(i,a,n),ru(4,a);break;case 1:
if(zn(i,a,n),r=a,i=r.stateNode,typeof i.componentDidMount=="function")try{i.componentDidMount()}catch(c){ye(r,r.return,c)}if(r=a,i=r.updateQueue,i!==null){var l=r.stateNode;try{var u=i.shared.hiddenCallbacks;
if(u!==null)for(i.shared.hiddenCallbacks=null,i=0;i<u.length;i++)iS(u[i],l)}catch(c){ye(r,r.return,c)}}s&&o&64&&KS(a),ar(a,a.return);break;case 27:(n&2)!==0&&JS(a);case 5:a.tag!==5&&a.tag!==27||wv(a),
zn(i,a,n),s&&r===null&&o&4&&jm(a),ar(a,a.return);break;case 6:wv(a);break;case 26:l=a.stateNode,a.memoizedState!==null||l===null||tt||p1(Vl(l.ownerDocument),a.type,l),zn(i,a,n),s&&r===null&&o&4&&jm(a),
ar(a,a.return);break;case 12:zn(i,a,n);break;case 31:zn(i,a,n),s&&o&4&&sE(i,a);break;case 13:zn(i,a,n),s&&o&4&&lE(i,a);break;case 22:a.memoizedState===null&&zn(i,a,n),ar(a,a.return);break;case 30:zn(i,
a,n),ar(a,a.return);break;case 7:ar(a,a.return);default:zn(i,a,n)}t=t.sibling}}function rp(e,t){var n=null;e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.
pool),e=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(e=t.memoizedState.cachePool.pool),e!==n&&(e!=null&&e.refCount++,n!=null&&tu(n))}function ip(e,t){e=null,t.alternate!==null&&(e=t.
alternate.memoizedState.cache),t=t.memoizedState.cache,t!==e&&(t.refCount++,e!=null&&tu(e))}function vn(e,t,n,r){var i=(n&335544064)===n;if(t.subtreeFlags&(i?10262:10256))for(t=t.child;t!==null;)fE(e,
t,n,r),t=t.sibling;else i&&tE(t)}function fE(e,t,n,r){var i=(n&335544064)===n;i&&t.alternate===null&&t.return!==null&&t.return.alternate!==null&&Jc(t);var a=t.flags;switch(t.tag){case 0:case 11:case 15:
vn(e,t,n,r),a&2048&&ru(9,t);break;case 1:vn(e,t,n,r);break;case 3:vn(e,t,n,r),i&&Qm&&(e=e.containerInfo,e=e.nodeType===9?e.body:e.nodeName==="HTML"?e.ownerDocument.body:e,e.style.viewTransitionName===
"root"&&(e.style.viewTransitionName=""),e=e.ownerDocument.documentElement,e!==null&&e.style.viewTransitionName==="none"&&(e.style.viewTransitionName="")),a&2048&&(a=null,t.alternate!==null&&(a=t.alternate.
memoizedState.cache),t=t.memoizedState.cache,t!==a&&(t.refCount++,a!=null&&tu(a)));break;case 12:if(a&2048){vn(e,t,n,r),a=t.stateNode;try{var o=t.memoizedProps,s=o.id,l=o.onPostCommit;typeof l=="funct\
ion"&&l(s,t.alternate===null?"mount":"update",a.passiveEffectDuration,-0)}catch(u){ye(t,t.return,u)}}else vn(e,t,n,r);break;case 31:vn(e,t,n,r);break;case 13:vn(e,t,n,r);break;case 23:break;case 22:o=
t.stateNode,s=t.alternate,t.memoizedState!==null?(i&&s!==null&&s.memoizedState===null&&Jc(s),o._visibility&2?vn(e,t,n,r):Rl(e,t)):(i&&s!==null&&s.memoizedState!==null&&Jc(t),o._visibility&2?vn(e,t,n,r):
(o._visibility|=2,yo(e,t,n,r,(t.subtreeFlags&10256)!==0||!1))),a&2048&&rp(s,t);break;case 24:vn(e,t,n,r),a&2048&&ip(t.alternate,t);break;case 30:i&&(a=t.alternate,a!==null&&(dr(a.child,!0),dr(t.child,
!0))),vn(e,t,n,r);break;default:vn(e,t,n,r)}}function yo(e,t,n,r,i){for(i=i&&((t.subtreeFlags&10256)!==0||!1),t=t.child;t!==null;){var a=e,o=t,s=n,l=r,u=o.flags;switch(o.tag){case 0:case 11:case 15:yo(
a,o,s,l,i),ru(8,o);break;case 23:break;case 22:var c=o.stateNode;o.memoizedState!==null?c._visibility&2?yo(a,o,s,l,i):Rl(a,o):(c._visibility|=2,yo(a,o,s,l,i)),i&&u&2048&&rp(o.alternate,o);break;case 24:
yo(a,o,s,l,i),i&&u&2048&&ip(o.alternate,o);break;default:yo(a,o,s,l,i)}t=t.sibling}}function Rl(e,t){if(t.subtreeFlags&10256)for(t=t.child;t!==null;){var n=e,r=t,i=r.flags;switch(r.tag){case 22:Rl(n,r),
i&2048&&rp(r.alternate,r);break;case 24:Rl(n,r),i&2048&&ip(r.alternate,r);break;default:Rl(n,r)}t=t.sibling}}var ua=8192;function oa(e,t,n){if(e.subtreeFlags&ua)for(e=e.child;e!==null;)dE(e,t,n),e=e.sibling}
function dE(e,t,n){switch(e.tag){case 26:oa(e,t,n),e.flags&ua&&(e.memoizedState!==null?z_(n,Un,e.memoizedState,e.memoizedProps):(e=e.stateNode,(t&335544128)===t&&Jv(n,e)));break;case 5:oa(e,t,n),e.flags&
ua&&(e=e.stateNode,(t&335544128)===t&&Jv(n,e));break;case 3:case 4:var r=Un;Un=Vl(e.stateNode.containerInfo),oa(e,t,n),Un=r;break;case 22:e.memoizedState===null&&(r=e.alternate,r!==null&&r.memoizedState!==
null?(r=ua,ua=16777216,oa(e,t,n),ua=r):oa(e,t,n));break;case 30:if((e.flags&ua)!==0&&(r=e.memoizedProps.name,r!=null&&r!=="auto")){var i=e.stateNode;i.paired=null,sn===null&&(sn=new Map),sn.set(r,i)}oa(
e,t,n);break;default:oa(e,t,n)}}function mE(e){var t=e.alternate;if(t!==null&&(e=t.child,e!==null)){t.child=null;do t=e.sibling,e.sibling=null,e=t;while(e!==null)}}function fl(e){var t=e.deletions;if((e.
flags&16)!==0){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];nt=r,hE(r,e)}mE(e)}if(e.subtreeFlags&10256)for(e=e.child;e!==null;)pE(e),e=e.sibling}function pE(e){switch(e.tag){case 0:case 11:case 15:
fl(e),e.flags&2048&&qi(9,e,e.return);break;case 3:fl(e);break;case 12:fl(e);break;case 22:var t=e.stateNode;e.memoizedState!==null&&t._visibility&2&&(e.return===null||e.return.tag!==13)?(t._visibility&=
-3,Wc(e)):fl(e);break;default:fl(e)}}function Wc(e){var t=e.deletions;if((e.flags&16)!==0){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];nt=r,hE(r,e)}mE(e)}for(e=e.child;e!==null;){switch(t=e,t.tag){case 0:case 11:case 15:
qi(8,t,t.return),Wc(t);break;case 22:n=t.stateNode,n._visibility&2&&(n._visibility&=-3,Wc(t));break;default:Wc(t)}e=e.sibling}}function hE(e,t){for(;nt!==null;){var n=nt;switch(n.tag){case 0:case 11:case 15:
qi(8,n,t);break;case 23:case 22:if(n.memoizedState!==null&&n.memoizedState.cachePool!==null){var r=n.memoizedState.cachePool.pool;r!=null&&r.refCount++}break;case 24:tu(n.memoizedState.cache)}if(r=n.child,
r!==null)r.return=n,nt=r;else e:for(n=e;nt!==null;){r=nt;var i=r.sibling,a=r.return;if(aE(r),r===n){nt=null;break e}if(i!==null){i.return=a,nt=i;break e}nt=a}}}var L4={getCacheForType:function(e){var t=ft(
$e),n=t.data.get(e);return n===void 0&&(n=e(),t.data.set(e,n)),n},cacheSignal:function(){return ft($e).controller.signal}},D4=typeof WeakMap=="function"?WeakMap:Map,xe=0,we=null,se=null,le=0,ge=0,rn=null,
gi=!1,os=!1,ap=!1,jr=0,He=0,Li=0,ha=0,kx=0,ln=0,$o=0,Al=null,jt=null,Wm=!1,Kx=0,gE=0,Nx=1/0,_x=null,Ci=null,Ue=0,Bn=null,Ma=null,fr=0,e1=0,t1=null,bE=null,Bo=null,Ho=null,Go=null,Ol=0,ex=null;function fn(){
return(xe&2)!==0&&le!==0?le&-le:X.T!==null?sp():E2()}function yE(){if(ln===0)if((le&536870912)===0||re){var e=Ec;Ec<<=1,(Ec&3932160)===0&&(Ec=262144),ln=e}else ln=536870912;return e=ht.current,e!==null&&
(e.flags|=32),ln}function Xo(e,t){if(t!=null){var n=e.stateNode,r=n.ref;r===null&&(r=n.ref=BE(Br(e.memoizedProps,n))),Ho===null&&(Ho=[]),Ho.push(t.bind(null,r))}}function $t(e,t,n){(e===we&&(ge===2||ge===
9)||e.cancelPendingCommit!==null)&&(Ko(e,0),bi(e,le,ln,!1)),Jl(e,n),((xe&2)===0||e!==we)&&(e===we&&((xe&2)===0&&(ha|=n),He===4&&bi(e,le,ln,!1)),pr(e))}function vE(e,t,n){if((xe&6)!==0)throw Error(_(327));
var r=!n&&(t&127)===0&&(t&e.expiredLanes)===0||Zl(e,t),i=r?U4(e,t):Wd(e,t,!0),a=r;do{if(i===0){os&&!r&&bi(e,t,0,!1);break}else{if(n=e.current.alternate,a&&!I4(n)){i=Wd(e,t,!1),a=!1;continue}if(i===2){
if(a=t,e.errorRecoveryDisabledLanes&a)var o=0;else o=e.pendingLanes&-536870913,o=o!==0?o:o&536870912?536870912:0;if(o!==0){t=o;e:{var s=e;i=Al;var l=s.current.memoizedState.isDehydrated;if(l&&(Ko(s,o).
flags|=256),o=Wd(s,o,!1),o!==2&&o!==6){if(ap&&!l){s.errorRecoveryDisabledLanes|=a,ha|=a,i=4;break e}a=jt,jt=i,a!==null&&(jt===null?jt=a:jt.push.apply(jt,a))}i=o}if(a=!1,i!==2)continue}}if(i===1){Ko(e,
0),bi(e,t,0,!0);break}e:{switch(r=e,a=i,a){case 0:case 1:throw Error(_(345));case 4:if((t&4194048)!==t&&(t&62914560)!==t)break;case 6:bi(r,t,ln,!gi);break e;case 2:jt=null;break;case 3:case 5:break;default:
throw Error(_(329))}if((t&62914560)===t&&(i=Kx+300-un(),10<i)){if(bi(r,t,ln,!gi),Dx(r,0,!0)!==0)break e;fr=t,r.timeoutHandle=up(kv.bind(null,r,n,jt,_x,Wm,t,ln,ha,$o,gi,a,"Throttled",-0,0),i);break e}kv(
r,n,jt,_x,Wm,t,ln,ha,$o,gi,a,null,-0,0)}}break}while(!0);pr(e)}function kv(e,t,n,r,i,a,o,s,l,u,c,x,f,d){e.timeoutHandle=-1;var m=t.subtreeFlags,b=(a&335544064)===a;if(x=null,(b||m&8192||(m&16785408)===
16785408)&&(x={stylesheets:null,count:0,imgCount:0,imgBytes:0,suspenseyImages:[],waitingForImages:!0,waitingForViewTransition:!1,unsuspend:lr},sn=null,dE(t,a,x),b&&(m=x,b=e.containerInfo,b=(b.nodeType===
9?b:b.ownerDocument).__reactViewTransition,b!=null&&(m.count++,m.waitingForViewTransition=!0,m=Yl.bind(m),b.finished.then(m,m))),m=(a&62914560)===a?Kx-un():(a&4194048)===a?gE-un():0,m=U_(x,m),m!==null)){
fr=a,e.cancelPendingCommit=m(_v.bind(null,e,t,a,n,r,i,o,s,l,u,c,x,null,f,d)),bi(e,a,o,!u);return}_v(e,t,a,n,r,i,o,s,l,u,c,x)}function I4(e){for(var t=e;;){var n=t.tag;if((n===0||n===11||n===15)&&t.flags&
16384&&(n=t.updateQueue,n!==null&&(n=n.stores,n!==null)))for(var r=0;r<n.length;r++){var i=n[r],a=i.getSnapshot;i=i.value;try{if(!dn(a(),i))return!1}catch{return!1}}if(n=t.child,t.subtreeFlags&16384&&
n!==null)n.return=t,t=n;else{if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return!0;t=t.return}t.sibling.return=t.return,t=t.sibling}}return!0}function bi(e,t,n,r){t=g2(e,t),
t&=~kx,t&=~ha,e.suspendedLanes|=t,e.pingedLanes&=~t,r&&(e.warmLanes|=t),r=e.expirationTimes;for(var i=t;0<i;){var a=31-xn(i),o=1<<a;r[a]=-1,i&=~o}n!==0&&y2(e,n,t)}function Qx(){return(xe&6)===0?(iu(0,
!1),!1):!0}function op(){if(se!==null){if(ge===0)var e=se.return;else e=se,Ir=_a=null,F1(e),zo=null,Pl=0,e=se;for(;e!==null;)XS(e.alternate,e),e=e.return;se=null}}function Ko(e,t){var n=e.timeoutHandle;
return n!==-1&&(e.timeoutHandle=-1,i_(n)),n=e.cancelPendingCommit,n!==null&&(e.cancelPendingCommit=null,n()),fr=0,op(),we=e,se=n=zr(e.current,null),le=t,ge=0,rn=null,gi=!1,os=Zl(e,t),ap=!1,$o=ln=kx=ha=
Li=He=0,jt=Al=null,Wm=!1,jr=g2(e,t),Bx(),n}function SE(e,t){ee=null,X.H=Sx,t===is||t===Fx?(t=ev(),ge=3):t===D1?(t=ev(),ge=4):ge=t===Z1?8:t!==null&&typeof t=="object"&&typeof t.then=="function"?6:1,rn=
t,se===null&&(He=1,Ex(e,Tn(t,e.current)))}function EE(){var e=ht.current;return e===null?!0:(le&4194048)===le?Mt===null:(le&62914560)===le||(le&536870912)!==0?e===Mt:!1}function wE(){var e=X.H;return X.
H=Sx,e===null?Sx:e}function ME(){var e=X.A;return X.A=L4,e}function Rx(){He=4,gi||(le&4194048)!==le&&ht.current!==null||(os=!0),(Li&134217727)===0&&(ha&134217727)===0||we===null||bi(we,le,ln,!1)}function Wd(e,t,n){
var r=xe;xe|=2;var i=wE(),a=ME();(we!==e||le!==t)&&(_x=null,Ko(e,t)),t=!1;var o=He;e:do try{if(ge!==0&&se!==null){var s=se,l=rn;switch(ge){case 8:op(),o=6;break e;case 3:case 2:case 9:case 6:ht.current===
null&&(t=!0);var u=ge;if(ge=0,rn=null,Oo(e,s,l,u),n&&os){o=0;break e}break;default:u=ge,ge=0,rn=null,Oo(e,s,l,u)}}z4(),o=He;break}catch(c){SE(e,c)}while(!0);return t&&e.shellSuspendCounter++,Ir=_a=null,
xe=r,X.H=i,X.A=a,se===null&&(we=null,le=0,Bx()),o}function z4(){for(;se!==null;)TE(se)}function U4(e,t){var n=xe;xe|=2;var r=wE(),i=ME();we!==e||le!==t?(_x=null,Nx=un()+500,Ko(e,t)):os=Zl(e,t);e:do try{
if(ge!==0&&se!==null){t=se;var a=rn;t:switch(ge){case 1:ge=0,rn=null,Oo(e,t,a,1);break;case 2:case 9:if(Wy(a)){ge=0,rn=null,Nv(t);break}t=function(){ge!==2&&ge!==9||we!==e||(ge=7),pr(e)},a.then(t,t);break e;case 3:
ge=7;break e;case 4:ge=5;break e;case 7:Wy(a)?(ge=0,rn=null,Nv(t)):(ge=0,rn=null,Oo(e,t,a,7));break;case 5:var o=null;switch(se.tag){case 26:o=se.memoizedState;case 5:case 27:var s=se;if(o?QE(o):s.stateNode.
complete){ge=0,rn=null;var l=s.sibling;if(l!==null)se=l;else{var u=s.return;u!==null?(se=u,Zx(u)):se=null}break t}}ge=0,rn=null,Oo(e,t,a,5);break;case 6:ge=0,rn=null,Oo(e,t,a,6);break;case 8:op(),He=6;
break e;default:throw Error(_(462))}}P4();break}catch(c){SE(e,c)}while(!0);return Ir=_a=null,X.H=r,X.A=i,xe=n,se!==null?0:(we=null,le=0,Bx(),He)}function P4(){for(;se!==null&&!n3();)TE(se)}function TE(e){
var t=$S(e.alternate,e,jr);e.memoizedProps=e.pendingProps,t===null?Zx(e):se=t}function Nv(e){var t=e,n=t.alternate;switch(t.tag){case 15:case 0:t=hv(n,t,t.pendingProps,t.type,void 0,le);break;case 11:
t=hv(n,t,t.pendingProps,t.type.render,t.ref,le);break;case 5:F1(t);var r=t;r===it&&(re?(mx(r),r.tag===5&&r.stateNode!=null&&(_e=r.stateNode)):(mx(r),re=!0));default:XS(n,t),t=se=K2(t,jr),t=$S(n,t,jr)}
e.memoizedProps=e.pendingProps,t===null?Zx(e):se=t}function Oo(e,t,n,r){Ir=_a=null,F1(t),zo=null,Pl=0;var i=t.return;try{if(C4(e,i,t,n,le)){He=1,Ex(e,Tn(n,e.current)),se=null;return}}catch(a){if(i!==null)
throw se=i,a;He=1,Ex(e,Tn(n,e.current)),se=null;return}t.flags&32768?(re||r===1?e=!0:os||(le&536870912)!==0?e=!1:(gi=e=!0,(r===2||r===9||r===3||r===6)&&(r=ht.current,r!==null&&r.tag===13&&(r.flags|=16384))),
CE(t,e)):Zx(t)}function Zx(e){var t=e;do{if((t.flags&32768)!==0){CE(t,gi);return}e=t.return;var n=R4(t.alternate,t,jr);if(n!==null){se=n;return}if(t=t.sibling,t!==null){se=t;return}se=t=e}while(t!==null);
He===0&&(He=5)}function CE(e,t){do{var n=A4(e.alternate,e);if(n!==null){n.flags&=32767,se=n;return}if(n=e.return,n!==null&&(n.flags|=32768,n.subtreeFlags=0,n.deletions=null),!t&&(e=e.sibling,e!==null)){
se=e;return}se=e=n}while(e!==null);He=6,se=null}function _v(e,t,n,r,i,a,o,s,l,u,c,x){e.cancelPendingCommit=null;do Jx();while(Ue!==0);if((xe&6)!==0)throw Error(_(327));if(t!==null){if(t===e.current)throw Error(
_(177));e===we&&(se=we=null,le=0),Ma=t,Bn=e,fr=n,t1=i,bE=r,B4(e,t,n,o,s,l,x)}}function B4(e,t,n,r,i,a,o){var s=t.lanes|t.childLanes;if(e1=s,s|=_1,f3(e,n,s,r,i,a),Ho=null,(n&335544064)===n?(Go=m4(e),r=
10262):(Go=null,r=10256),(t.subtreeFlags&r)!==0||(t.flags&r)!==0?(e.callbackNode=null,e.callbackPriority=0,Y4(ux,function(){return a1(),null})):(e.callbackNode=null,e.callbackPriority=0),Tx=!1,r=(t.flags&
13878)!==0,(t.subtreeFlags&13878)!==0||r){r=X.T,X.T=null,i=fe.p,fe.p=2,a=xe,xe|=4;try{O4(e,t,n)}finally{xe=a,fe.p=i,X.T=r}}Ue=1,Tx?Bo=c_(o,e.containerInfo,Go,n1,r1,G4,i1,a1,H4,null,null):(n1(),r1(),i1())}
function H4(e){if(Ue!==0){var t=Bn.onRecoverableError;t(e,{componentStack:null})}}function G4(){Ue===3&&(Ue=0,xE(Ma,Bn),Ue=4)}function n1(){if(Ue===1){Ue=0;var e=Bn,t=Ma,n=fr,r=(t.flags&13878)!==0;if((t.
subtreeFlags&13878)!==0||r){r=X.T,X.T=null;var i=fe.p;fe.p=2;var a=xe;xe|=4;try{yl=Cx=!1,uE(t,e,n),n=u1;var o=H2(e.containerInfo),s=n.focusedElem,l=n.selectionRange;if(o!==s&&s&&s.ownerDocument&&B2(s.
ownerDocument.documentElement,s)){if(l!==null&&N1(s)){var u=l.start,c=l.end;if(c===void 0&&(c=u),"selectionStart"in s)s.selectionStart=u,s.selectionEnd=Math.min(c,s.value.length);else{var x=s.ownerDocument||
document,f=x&&x.defaultView||window;if(f.getSelection){var d=f.getSelection(),m=s.textContent.length,b=Math.min(l.start,m),v=l.end===void 0?b:Math.min(l.end,m);!d.extend&&b>v&&(o=v,v=b,b=o);var p=Vy(s,
b),h=Vy(s,v);if(p&&h&&(d.rangeCount!==1||d.anchorNode!==p.node||d.anchorOffset!==p.offset||d.focusNode!==h.node||d.focusOffset!==h.offset)){var g=x.createRange();g.setStart(p.node,p.offset),d.removeAllRanges(),
b>v?(d.addRange(g),d.extend(h.node,h.offset)):(g.setEnd(h.node,h.offset),d.addRange(g))}}}}for(x=[],d=s;d=d.parentNode;)d.nodeType===1&&x.push({element:d,left:d.scrollLeft,top:d.scrollTop});for(typeof s.
focus=="function"&&s.focus(),s=0;s<x.length;s++){var y=x[s];y.element.scrollLeft=y.left,y.element.scrollTop=y.top}}es=!!l1,u1=l1=null}finally{xe=a,fe.p=i,X.T=r}}e.current=t,Ue=2}}function r1(){if(Ue===
2){Ue=0;var e=Bn,t=Ma,n=(t.flags&8772)!==0;if((t.subtreeFlags&8772)!==0||n){n=X.T,X.T=null;var r=fe.p;fe.p=2;var i=xe;xe|=4;try{rE(e,t.alternate,t)}finally{xe=i,fe.p=r,X.T=n}}Ue=3}}function i1(){if(Ue===
4||Ue===3){Ue=0;var e=Bo;Bo=null,r3();var t=Bn,n=Ma,r=fr,i=bE,a=(r&335544064)===r?10262:10256;if((n.subtreeFlags&a)!==0||(n.flags&a)!==0?Ue=5:(Ue=0,Ma=Bn=null,kE(t,t.pendingLanes)),a=t.pendingLanes,a===
0&&(Ci=null),E1(r),n=n.stateNode,cn&&typeof cn.onCommitFiberRoot=="function")try{cn.onCommitFiberRoot(Ql,n,void 0,(n.current.flags&128)===128)}catch{}if(i!==null){n=X.T,a=fe.p,fe.p=2,X.T=null;try{for(var o=t.
onRecoverableError,s=0;s<i.length;s++){var l=i[s];o(l.value,{componentStack:l.stack})}}finally{X.T=n,fe.p=a}}if(i=Ho,o=Go,Go=null,i!==null&&(Ho=null,o===null&&(o=[]),e!==null))for(l=0;l<i.length;l++)n=
(0,i[l])(o),n!==void 0&&e.finished.finally(n);(fr&3)!==0&&Jx(),pr(t),a=t.pendingLanes,(r&261930)!==0&&(a&42)!==0?t===ex?Ol++:(Ol=0,ex=t):(Ol=0,ex=null),iu(0,!1)}}function kE(e,t){(e.pooledCacheLanes&=
t)===0&&(t=e.pooledCache,t!=null&&(e.pooledCache=null,tu(t)))}function Jx(){return Bo!==null&&(Bo.skipTransition(),Bo=null),n1(),r1(),i1(),a1()}function a1(){if(Ue!==5)return!1;var e=Bn,t=e1;e1=0;var n=E1(
fr),r=X.T,i=fe.p;try{fe.p=32>n?32:n,X.T=null,n=t1,t1=null;var a=Bn,o=fr;if(Ue=0,Ma=Bn=null,fr=0,(xe&6)!==0)throw Error(_(331));var s=xe;if(xe|=4,pE(a.current),fE(a,a.current,o,n),xe=s,iu(0,!1),cn&&typeof cn.
onPostCommitFiberRoot=="function")try{cn.onPostCommitFiberRoot(Ql,a)}catch{}return!0}finally{fe.p=i,X.T=r,kE(e,t)}}function Rv(e,t,n){t=Tn(n,t),t=Um(e.stateNode,t,2),e=wi(e,t,2),e!==null&&(Jl(e,2),pr(
e))}function ye(e,t,n){if(e.tag===3)Rv(e,e,n);else for(;t!==null;){if(t.tag===3){Rv(t,e,n);break}else if(t.tag===1){var r=t.stateNode;if(typeof t.type.getDerivedStateFromError=="function"||typeof r.componentDidCatch==
"function"&&(Ci===null||!Ci.has(r))){e=Tn(n,e),n=GS(2),r=wi(t,n,2),r!==null&&(FS(n,r,t,e),Jl(r,2),pr(r));break}}t=t.return}}function em(e,t,n){var r=e.pingCache;if(r===null){r=e.pingCache=new D4;var i=new Set;
r.set(t,i)}else i=r.get(t),i===void 0&&(i=new Set,r.set(t,i));i.has(n)||(ap=!0,i.add(n),e=F4.bind(null,e,t,n),t.then(e,e))}function F4(e,t,n){var r=e.pingCache;r!==null&&r.delete(t),e.pingedLanes|=e.suspendedLanes&
n,e.warmLanes&=~n,we===e&&(le&n)===n&&((He===4||He===3&&(le&62914560)===le&&300>un()-Kx)&&(xe&2)===0?Ko(e,0):kx|=n,$o===le&&($o=0)),pr(e)}function NE(e,t){t===0&&(t=b2()),e=Na(e,t),e!==null&&(Jl(e,t),
pr(e))}function j4(e){var t=e.memoizedState,n=0;t!==null&&(n=t.retryLane),NE(e,n)}function V4(e,t){var n=0;switch(e.tag){case 31:case 13:var r=e.stateNode,i=e.memoizedState;i!==null&&(n=i.retryLane);break;case 19:
r=e.stateNode;break;case 22:r=e.stateNode._retryCache;break;default:throw Error(_(314))}r!==null&&r.delete(t),NE(e,n)}function Y4(e,t){return v1(e,t)}var Qo=null,vo=null,o1=!1,Ax=!1,tm=!1,yi=0;function pr(e){
e!==vo&&e.next===null&&(vo===null?Qo=vo=e:vo=vo.next=e),Ax=!0,o1||(o1=!0,X4())}function iu(e,t){if(!tm&&Ax){tm=!0;do for(var n=!1,r=Qo;r!==null;){if(!t)if(e!==0){var i=r.pendingLanes;if(i===0)var a=0;else{
var o=r.suspendedLanes,s=r.pingedLanes;a=(1<<31-xn(42|e)+1)-1,a&=i&~(o&~s),a=a&201326741?a&201326741|1:a?a|2:0}a!==0&&(n=!0,Av(r,a))}else a=le,a=Dx(r,r===we?a:0,r.cancelPendingCommit!==null||r.timeoutHandle!==
-1),(a&3)===0||Zl(r,a)||(n=!0,Av(r,a));r=r.next}while(n);tm=!1}}function $4(){_E()}function _E(){Ax=o1=!1;var e=0;yi!==0&&r_()&&(e=yi);for(var t=un(),n=null,r=Qo;r!==null;){var i=r.next,a=RE(r,t);a===
0?(r.next=null,n===null?Qo=i:n.next=i,i===null&&(vo=n)):(n=r,(e!==0||(a&3)!==0)&&(Ax=!0)),r=i}Ue!==0&&Ue!==5||iu(e,!1),yi!==0&&(yi=0)}function RE(e,t){for(var n=e.suspendedLanes,r=e.pingedLanes,i=e.expirationTimes,
a=e.pendingLanes&-62914561;0<a;){var o=31-xn(a),s=1<<o,l=i[o];l===-1?((s&n)===0||(s&r)!==0)&&(i[o]=x3(s,t)):l<=t&&(e.expiredLanes|=s),a&=~s}if(t=we,n=le,n=Dx(e,e===t?n:0,e.cancelPendingCommit!==null||
e.timeoutHandle!==-1),r=e.callbackNode,n===0||e===t&&(ge===2||ge===9)||e.cancelPendingCommit!==null)return r!==null&&r!==null&&qd(r),e.callbackNode=null,e.callbackPriority=0;if((n&3)===0||Zl(e,n)){if(t=
n&-n,t===e.callbackPriority)return t;switch(r!==null&&qd(r),E1(n)){case 2:case 8:n=p2;break;case 32:n=ux;break;case 268435456:n=h2;break;default:n=ux}return r=AE.bind(null,e),n=v1(n,r),e.callbackPriority=
t,e.callbackNode=n,t}return r!==null&&r!==null&&qd(r),e.callbackPriority=2,e.callbackNode=null,2}function AE(e,t){if(Ue!==0&&Ue!==5)return e.callbackNode=null,e.callbackPriority=0,null;var n=e.callbackNode;
if(Jx()&&e.callbackNode!==n)return null;var r=le;return r=Dx(e,e===we?r:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1),r===0?null:(vE(e,r,t),RE(e,un()),e.callbackNode!=null&&e.callbackNode===n?
AE.bind(null,e):null)}function Av(e,t){if(Jx())return null;vE(e,t,!0)}function X4(){a_(function(){(xe&6)!==0?v1(m2,$4):_E()})}function sp(){if(yi===0){var e=va;e===0&&(e=Sc,Sc<<=1,(Sc&261888)===0&&(Sc=
256)),yi=e}return yi}function Ov(e){return e==null||typeof e=="symbol"||typeof e=="boolean"?null:typeof e=="function"?e:Gc(e)}function K4(e,t,n,r,i){if(t==="submit"&&n&&n.stateNode===i){var a=Ov((i[Kt]||
null).action),o=r.submitter;o&&(t=(t=o[Kt]||null)?Ov(t.formAction):o.getAttribute("formAction"),t!==null&&(a=t,o=null));var s=new zx("action","action",null,r,i);e.push({event:s,listeners:[{instance:null,
listener:function(){if(r.defaultPrevented){if(yi!==0){var l=new FormData(i,o);Im(n,{pending:!0,data:l,method:i.method,action:a},null,l)}}else typeof a=="function"&&(s.preventDefault(),l=new FormData(i,
o),Im(n,{pending:!0,data:l,method:i.method,action:a},a,l))},currentTarget:i}]})}}for(Ic=0;Ic<Tm.length;Ic++)zc=Tm[Ic],qv=zc.toLowerCase(),Lv=zc[0].toUpperCase()+zc.slice(1),Hn(qv,"on"+Lv);var zc,qv,Lv,
Ic;Hn(F2,"onAnimationEnd");Hn(j2,"onAnimationIteration");Hn(V2,"onAnimationStart");Hn("dblclick","onDoubleClick");Hn("focusin","onFocus");Hn("focusout","onBlur");Hn(o4,"onTransitionRun");Hn(s4,"onTran\
sitionStart");Hn(l4,"onTransitionCancel");Hn(Y2,"onTransitionEnd");jo("onMouseEnter",["mouseout","mouseover"]);jo("onMouseLeave",["mouseout","mouseover"]);jo("onPointerEnter",["pointerout","pointerove\
r"]);jo("onPointerLeave",["pointerout","pointerover"]);Ca("onChange","change click focusin focusout input keydown keyup selectionchange".split(" "));Ca("onSelect","focusout contextmenu dragend focusin\
 keydown keyup mousedown mouseup selectionchange".split(" "));Ca("onBeforeInput",["compositionend","keypress","textInput","paste"]);Ca("onCompositionEnd","compositionend focusout keydown keypress keyu\
p mousedown".split(" "));Ca("onCompositionStart","compositionstart focusout keydown keypress keyup mousedown".split(" "));Ca("onCompositionUpdate","compositionupdate focusout keydown keypress keyup mo\
usedown".split(" "));var Gl="abort canplay canplaythrough durationchange emptied encrypted ended error loadeddata loadedmetadata loadstart pause play playing progress ratechange resize seeked seeking \
stalled suspend timeupdate volumechange waiting".split(" "),Q4=new Set("beforetoggle cancel close invalid load scroll scrollend toggle".split(" ").concat(Gl));function OE(e,t){t=(t&4)!==0;for(var n=0;n<
e.length;n++){var r=e[n],i=r.event;r=r.listeners;e:{var a=void 0;if(t)for(var o=r.length-1;0<=o;o--){var s=r[o],l=s.instance,u=s.currentTarget;if(s=s.listener,l!==a&&i.isPropagationStopped())break e;a=
s,i.currentTarget=u;try{a(i)}catch(c){xx(c)}i.currentTarget=null,a=l}else for(o=0;o<r.length;o++){if(s=r[o],l=s.instance,u=s.currentTarget,s=s.listener,l!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=
u;try{a(i)}catch(c){xx(c)}i.currentTarget=null,a=l}}}}function oe(e,t){var n=t[Ny];n===void 0&&(n=t[Ny]=new Set);var r=e+"__bubble";n.has(r)||(qE(t,e,2,!1),n.add(r))}function nm(e,t,n){var r=0;t&&(r|=
4),qE(n,e,r,t)}var Uc="_reactListening"+Math.random().toString(36).slice(2);function lp(e){if(!e[Uc]){e[Uc]=!0,M2.forEach(function(n){n!=="selectionchange"&&(Q4.has(n)||nm(n,!1,e),nm(n,!0,e))});var t=e.
nodeType===9?e:e.ownerDocument;t===null||t[Uc]||(t[Uc]=!0,nm("selectionchange",!1,t))}}function qE(e,t,n,r){switch(rw(t)){case 2:var i=G_;break;case 8:i=F_;break;default:i=pp}n=i.bind(null,t,n,e),i=void 0,
!Sm||t!=="touchstart"&&t!=="touchmove"&&t!=="wheel"||(i=!0),r?i!==void 0?e.addEventListener(t,n,{capture:!0,passive:i}):e.addEventListener(t,n,!0):i!==void 0?e.addEventListener(t,n,{passive:i}):e.addEventListener(
t,n,!1)}function rm(e,t,n,r,i){var a=r;if((t&1)===0&&(t&2)===0&&r!==null)e:for(;;){if(r===null)return;var o=r.tag;if(o===3||o===4){var s=r.stateNode.containerInfo;if(s===i)break;if(o===4)for(o=r.return;o!==
null;){var l=o.tag;if((l===3||l===4)&&o.stateNode.containerInfo===i)return;o=o.return}for(;s!==null;){if(o=ca(s),o===null)return;if(l=o.tag,l===5||l===6||l===26||l===27){r=a=o;continue e}s=s.parentNode}}
r=r.return}O2(function(){var u=a,c=M1(n),x=[];e:{var f=$2.get(e);if(f!==void 0){var d=zx,m=e;switch(e){case"keypress":if(jc(n)===0)break e;case"keydown":case"keyup":d=I3;break;case"focusin":m="focus",
d=Pd;break;case"focusout":m="blur",d=Pd;break;case"beforeblur":case"afterblur":d=Pd;break;case"click":if(n.button===2)break e;case"auxclick":case"dblclick":case"mousedown":case"mousemove":case"mouseup":case"\
mouseout":case"mouseover":case"contextmenu":d=Iy;break;case"drag":case"dragend":case"dragenter":case"dragexit":case"dragleave":case"dragover":case"dragstart":case"drop":d=M3;break;case"touchcancel":case"\
touchend":case"touchmove":case"touchstart":d=H3;break;case F2:case j2:case V2:d=k3;break;case Y2:d=F3;break;case"scroll":case"scrollend":d=E3;break;case"wheel":d=V3;break;case"copy":case"cut":case"pas\
te":d=_3;break;case"gotpointercapture":case"lostpointercapture":case"pointercancel":case"pointerdown":case"pointermove":case"pointerout":case"pointerover":case"pointerup":d=Uy;break;case"submit":d=P3;
break;case"toggle":case"beforetoggle":d=$3}var b=(t&4)!==0,v=!b&&(e==="scroll"||e==="scrollend"),p=b?f!==null?f+"Capture":null:f;b=[];for(var h=u,g;h!==null;){var y=h;if(g=y.stateNode,y=y.tag,y!==5&&y!==
26&&y!==27||g===null||p===null||(y=Ll(h,p),y!=null&&b.push(Fl(h,y,g))),v)break;h=h.return}0<b.length&&(f=new d(f,m,null,n,c),x.push({event:f,listeners:b}))}}if((t&7)===0){e:{if(d=e==="mouseover"||e===
"pointerover",f=e==="mouseout"||e==="pointerout",d&&n!==vm&&(m=n.relatedTarget||n.fromElement)&&(ca(m)||m[ns]))break e;(f||d)&&(m=c.window===c?c:(d=c.ownerDocument)?d.defaultView||d.parentWindow:window,
f?(d=n.relatedTarget||n.toElement,f=u,d=d?ca(d):null,d!==null&&(v=Kl(d),b=d.tag,d!==v||b!==5&&b!==27&&b!==6)&&(d=null)):(f=null,d=u),f!==d&&(b=Iy,y="onMouseLeave",p="onMouseEnter",h="mouse",(e==="poin\
terout"||e==="pointerover")&&(b=Uy,y="onPointerLeave",p="onPointerEnter",h="pointer"),v=f==null?m:gl(f),g=d==null?m:gl(d),m=new b(y,h+"leave",f,n,c),m.target=v,m.relatedTarget=g,y=null,ca(c)===u&&(b=new b(
p,h+"enter",d,n,c),b.target=g,b.relatedTarget=v,y=b),v=y,b=f&&d?lm(f,d,Z4):null,f!==null&&Dv(x,m,f,b,!1),d!==null&&v!==null&&Dv(x,v,d,b,!0)))}e:{if(f=u?gl(u):window,d=f.nodeName&&f.nodeName.toLowerCase(),
d==="select"||d==="input"&&f.type==="file")var C=Gy;else if(Hy(f))if(U2)C=r4;else{C=t4;var M=e4}else d=f.nodeName,!d||d.toLowerCase()!=="input"||f.type!=="checkbox"&&f.type!=="radio"?u&&w1(u.elementType)&&
(C=Gy):C=n4;if(C&&(C=C(e,u))){z2(x,C,n,c);break e}M&&M(e,f,u)}switch(M=u?gl(u):window,e){case"focusin":(Hy(M)||M.contentEditable==="true")&&(Co=M,wm=u,El=null);break;case"focusout":El=wm=Co=null;break;case"\
mousedown":Mm=!0;break;case"contextmenu":case"mouseup":case"dragend":Mm=!1,Yy(x,n,c);break;case"selectionchange":if(a4)break;case"keydown":case"keyup":Yy(x,n,c)}var N;if(k1)e:{switch(e){case"compositi\
onstart":var R="onCompositionStart";break e;case"compositionend":R="onCompositionEnd";break e;case"compositionupdate":R="onCompositionUpdate";break e}R=void 0}else To?D2(e,n)&&(R="onCompositionEnd"):e===
"keydown"&&n.keyCode===229&&(R="onCompositionStart");R&&(L2&&n.locale!=="ko"&&(To||R!=="onCompositionStart"?R==="onCompositionEnd"&&To&&(N=q2()):(pi=c,T1="value"in pi?pi.value:pi.textContent,To=!0)),M=
Ox(u,R),0<M.length&&(R=new zy(R,e,null,n,c),x.push({event:R,listeners:M}),N?R.data=N:(N=I2(n),N!==null&&(R.data=N)))),(N=K3?Q3(e,n):Z3(e,n))&&(R=Ox(u,"onBeforeInput"),0<R.length&&(M=new zy("onBeforeIn\
put","beforeinput",null,n,c),x.push({event:M,listeners:R}),M.data=N)),K4(x,e,u,n,c)}OE(x,t)})}function Fl(e,t,n){return{instance:e,listener:t,currentTarget:n}}function Ox(e,t){for(var n=t+"Capture",r=[];e!==
null;){var i=e,a=i.stateNode;if(i=i.tag,i!==5&&i!==26&&i!==27||a===null||(i=Ll(e,n),i!=null&&r.unshift(Fl(e,i,a)),i=Ll(e,t),i!=null&&r.push(Fl(e,i,a))),e.tag===3)return r;e=e.return}return[]}function Z4(e){
if(e===null)return null;do e=e.return;while(e&&e.tag!==5&&e.tag!==27);return e||null}function Dv(e,t,n,r,i){for(var a=t._reactName,o=[];n!==null&&n!==r;){var s=n,l=s.alternate,u=s.stateNode;if(s=s.tag,
l!==null&&l===r)break;s!==5&&s!==26&&s!==27||u===null||(l=u,i?(u=Ll(n,a),u!=null&&o.unshift(Fl(n,u,l))):i||(u=Ll(n,a),u!=null&&o.push(Fl(n,u,l)))),n=n.return}o.length!==0&&e.push({event:t,listeners:o})}
var J4=/\r\n?/g,W4=/\u0000|\uFFFD/g;function Iv(e){return(typeof e=="string"?e:""+e).replace(J4,`
`).replace(W4,"")}function LE(e,t){return t=Iv(t),Iv(e)===t}function be(e,t,n,r,i,a){switch(n){case"children":if(typeof r=="string")t==="body"||t==="textarea"&&r===""||Vo(e,r);else if(typeof r=="numbe\
r"||typeof r=="bigint")t!=="body"&&Vo(e,""+r);else return;break;case"className":Mc(e,"class",r);break;case"tabIndex":Mc(e,"tabindex",r);break;case"dir":case"role":case"viewBox":case"width":case"height":
Mc(e,n,r);break;case"style":A2(e,r,a);return;case"data":if(t!=="object"){Mc(e,"data",r);break}case"src":case"href":if(r===""&&(t!=="a"||n!=="href")){e.removeAttribute(n);break}if(r==null||typeof r=="f\
unction"||typeof r=="symbol"||typeof r=="boolean"){e.removeAttribute(n);break}r=Gc(r),e.setAttribute(n,r);break;case"action":case"formAction":if(typeof r=="function"){e.setAttribute(n,"javascript:thro\
w new Error('A React form was unexpectedly submitted. If you called form.submit() manually, consider using form.requestSubmit() instead. If you\\'re trying to use event.stopPropagation() in a submit ev\
ent handler, consider also calling event.preventDefault().')");break}else typeof a=="function"&&(n==="formAction"?(t!=="input"&&be(e,t,"name",i.name,i,null),be(e,t,"formEncType",i.formEncType,i,null),
be(e,t,"formMethod",i.formMethod,i,null),be(e,t,"formTarget",i.formTarget,i,null)):(be(e,t,"encType",i.encType,i,null),be(e,t,"method",i.method,i,null),be(e,t,"target",i.target,i,null)));if(r==null||typeof r==
"symbol"||typeof r=="boolean"){e.removeAttribute(n);break}r=Gc(r),e.setAttribute(n,r);break;case"onClick":r!=null&&(e.onclick=lr);return;case"onScroll":r!=null&&oe("scroll",e);return;case"onScrollEnd":
r!=null&&oe("scrollend",e);return;case"dangerouslySetInnerHTML":if(r!=null){if(typeof r!="object"||!("__html"in r))throw Error(_(61));if(n=r.__html,n!=null){if(i.children!=null)throw Error(_(60));a?.__html!==
n&&(e.innerHTML=n)}}break;case"multiple":e.multiple=r&&typeof r!="function"&&typeof r!="symbol";break;case"muted":e.muted=r&&typeof r!="function"&&typeof r!="symbol";break;case"suppressContentEditable\
Warning":case"suppressHydrationWarning":case"defaultValue":case"defaultChecked":case"innerHTML":case"ref":break;case"autoFocus":break;case"xlinkHref":if(r==null||typeof r=="function"||typeof r=="boole\
an"||typeof r=="symbol"){e.removeAttribute("xlink:href");break}n=Gc(r),e.setAttributeNS("http://www.w3.org/1999/xlink","xlink:href",n);break;case"contentEditable":case"spellCheck":case"draggable":case"\
value":case"autoReverse":case"externalResourcesRequired":case"focusable":case"preserveAlpha":r!=null&&typeof r!="function"&&typeof r!="symbol"?e.setAttribute(n,r):e.removeAttribute(n);break;case"inert":case"\
allowFullScreen":case"async":case"autoPlay":case"controls":case"credentialless":case"default":case"defer":case"disabled":case"disablePictureInPicture":case"disableRemotePlayback":case"formNoValidate":case"\
hidden":case"loop":case"noModule":case"noValidate":case"open":case"playsInline":case"readOnly":case"required":case"reversed":case"scoped":case"seamless":case"itemScope":r&&typeof r!="function"&&typeof r!=
"symbol"?e.setAttribute(n,""):e.removeAttribute(n);break;case"capture":case"download":r===!0?e.setAttribute(n,""):r!==!1&&r!=null&&typeof r!="function"&&typeof r!="symbol"?e.setAttribute(n,r):e.removeAttribute(
n);break;case"cols":case"rows":case"size":case"span":r!=null&&typeof r!="function"&&typeof r!="symbol"&&!isNaN(r)&&1<=r?e.setAttribute(n,r):e.removeAttribute(n);break;case"rowSpan":case"start":r==null||
typeof r=="function"||typeof r=="symbol"||isNaN(r)?e.removeAttribute(n):e.setAttribute(n,r);break;case"popover":oe("beforetoggle",e),oe("toggle",e),Hc(e,"popover",r);break;case"xlinkActuate":qr(e,"htt\
p://www.w3.org/1999/xlink","xlink:actuate",r);break;case"xlinkArcrole":qr(e,"http://www.w3.org/1999/xlink","xlink:arcrole",r);break;case"xlinkRole":qr(e,"http://www.w3.org/1999/xlink","xlink:role",r);
break;case"xlinkShow":qr(e,"http://www.w3.org/1999/xlink","xlink:show",r);break;case"xlinkTitle":qr(e,"http://www.w3.org/1999/xlink","xlink:title",r);break;case"xlinkType":qr(e,"http://www.w3.org/1999\
/xlink","xlink:type",r);break;case"xmlBase":qr(e,"http://www.w3.org/XML/1998/namespace","xml:base",r);break;case"xmlLang":qr(e,"http://www.w3.org/XML/1998/namespace","xml:lang",r);break;case"xmlSpace":
qr(e,"http://www.w3.org/XML/1998/namespace","xml:space",r);break;case"is":Hc(e,"is",r);break;case"innerText":case"textContent":return;default:if(!(2<n.length)||n[0]!=="o"&&n[0]!=="O"||n[1]!=="n"&&n[1]!==
"N")n=v3.get(n)||n,Hc(e,n,r);else return}ce=!0}function s1(e,t,n,r,i,a){switch(n){case"style":A2(e,r,a);return;case"dangerouslySetInnerHTML":if(r!=null){if(typeof r!="object"||!("__html"in r))throw Error(
_(61));if(n=r.__html,n!=null){if(i.children!=null)throw Error(_(60));a?.__html!==n&&(e.innerHTML=n)}}break;case"children":if(typeof r=="string")Vo(e,r);else if(typeof r=="number"||typeof r=="bigint")Vo(
e,""+r);else return;break;case"onScroll":r!=null&&oe("scroll",e);return;case"onScrollEnd":r!=null&&oe("scrollend",e);return;case"onClick":r!=null&&(e.onclick=lr);return;case"suppressContentEditableWar\
ning":case"suppressHydrationWarning":case"innerHTML":case"ref":return;case"innerText":case"textContent":return;default:if(!T2.hasOwnProperty(n))e:{if(n[0]==="o"&&n[1]==="n"&&(i=n.endsWith("Capture"),a=
n.slice(2,i?n.length-7:void 0),t=e[Kt]||null,t=t!=null?t[n]:null,typeof t=="function"&&e.removeEventListener(a,t,i),typeof r=="function")){typeof t!="function"&&t!==null&&(n in e?e[n]=null:e.hasAttribute(
n)&&e.removeAttribute(n)),e.addEventListener(a,r,i);break e}ce=!0,n in e?e[n]=r:r===!0?e.setAttribute(n,""):Hc(e,n,r)}return}ce=!0}function pt(e,t,n){switch(t){case"div":case"span":case"svg":case"path":case"\
a":case"g":case"p":case"li":break;case"img":oe("error",e),oe("load",e);var r=!1,i=!1,a;for(a in n)if(n.hasOwnProperty(a)){var o=n[a];if(o!=null)switch(a){case"src":r=!0;break;case"srcSet":i=!0;break;case"\
children":case"dangerouslySetInnerHTML":throw Error(_(137,t));default:be(e,t,a,o,n,null)}}i&&be(e,t,"srcSet",n.srcSet,n,null),r&&be(e,t,"src",n.src,n,null);return;case"input":oe("invalid",e);var s=a=o=
i=null,l=null,u=null;for(r in n)if(n.hasOwnProperty(r)){var c=n[r];if(c!=null)switch(r){case"name":i=c;break;case"type":o=c;break;case"checked":l=c;break;case"defaultChecked":u=c;break;case"value":a=c;
break;case"defaultValue":s=c;break;case"children":case"dangerouslySetInnerHTML":if(c!=null)throw Error(_(137,t));break;default:be(e,t,r,c,n,null)}}N2(e,a,s,l,u,o,i,!1);return;case"select":oe("invalid",
e),r=o=a=null;for(i in n)if(n.hasOwnProperty(i)&&(s=n[i],s!=null))switch(i){case"value":a=s;break;case"defaultValue":o=s;break;case"multiple":r=s;default:be(e,t,i,s,n,null)}t=a,n=o,e.multiple=!!r,t!=null?
Lo(e,!!r,t,!1):n!=null&&Lo(e,!!r,n,!0);return;case"textarea":oe("invalid",e),a=i=r=null;for(o in n)if(n.hasOwnProperty(o)&&(s=n[o],s!=null))switch(o){case"value":r=s;break;case"defaultValue":i=s;break;case"\
children":a=s;break;case"dangerouslySetInnerHTML":if(s!=null)throw Error(_(91));break;default:be(e,t,o,s,n,null)}R2(e,r,i,a);return;case"option":for(l in n)n.hasOwnProperty(l)&&(r=n[l],r!=null)&&(l===
"selected"?e.selected=r&&typeof r!="function"&&typeof r!="symbol":be(e,t,l,r,n,null));return;case"dialog":oe("beforetoggle",e),oe("toggle",e),oe("cancel",e),oe("close",e);break;case"iframe":case"objec\
t":oe("load",e);break;case"video":case"audio":for(r=0;r<Gl.length;r++)oe(Gl[r],e);break;case"image":oe("error",e),oe("load",e);break;case"details":oe("toggle",e);break;case"embed":case"source":case"li\
nk":oe("error",e),oe("load",e);case"area":case"base":case"br":case"col":case"hr":case"keygen":case"meta":case"param":case"track":case"wbr":case"menuitem":for(u in n)if(n.hasOwnProperty(u)&&(r=n[u],r!=
null))switch(u){case"children":case"dangerouslySetInnerHTML":throw Error(_(137,t));default:be(e,t,u,r,n,null)}return;default:if(w1(t)){for(c in n)n.hasOwnProperty(c)&&(r=n[c],r!==void 0&&s1(e,t,c,r,n,
void 0));return}}for(s in n)n.hasOwnProperty(s)&&(r=n[s],r!=null&&be(e,t,s,r,n,null))}var e_={};function t_(e,t,n,r){switch(t){case"div":case"span":case"svg":case"path":case"a":case"g":case"p":case"li":
break;case"input":var i=null,a=null,o=null,s=null,l=null,u=null,c=null;for(d in n){var x=n[d];if(n.hasOwnProperty(d)&&x!=null)switch(d){case"checked":break;case"value":break;case"defaultValue":l=x;default:
r.hasOwnProperty(d)||be(e,t,d,null,r,x)}}for(var f in r){var d=r[f];if(x=n[f],r.hasOwnProperty(f)&&(d!=null||x!=null))switch(f){case"type":d!==x&&(ce=!0),a=d;break;case"name":d!==x&&(ce=!0),i=d;break;case"\
checked":d!==x&&(ce=!0),u=d;break;case"defaultChecked":d!==x&&(ce=!0),c=d;break;case"value":d!==x&&(ce=!0),o=d;break;case"defaultValue":d!==x&&(ce=!0),s=d;break;case"children":case"dangerouslySetInner\
HTML":if(d!=null)throw Error(_(137,t));break;default:d!==x&&be(e,t,f,d,r,x)}}ym(e,o,s,l,u,c,a,i);return;case"select":d=o=s=f=null;for(a in n)if(l=n[a],n.hasOwnProperty(a)&&l!=null)switch(a){case"value":
break;case"multiple":d=l;default:r.hasOwnProperty(a)||be(e,t,a,null,r,l)}for(i in r)if(a=r[i],l=n[i],r.hasOwnProperty(i)&&(a!=null||l!=null))switch(i){case"value":a!==l&&(ce=!0),f=a;break;case"default\
Value":a!==l&&(ce=!0),s=a;break;case"multiple":a!==l&&(ce=!0),o=a;default:a!==l&&be(e,t,i,a,r,l)}t=s,n=o,r=d,f!=null?Lo(e,!!n,f,!1):!!r!=!!n&&(t!=null?Lo(e,!!n,t,!0):Lo(e,!!n,n?[]:"",!1));return;case"\
textarea":d=f=null;for(s in n)if(i=n[s],n.hasOwnProperty(s)&&i!=null&&!r.hasOwnProperty(s))switch(s){case"value":break;case"children":break;default:be(e,t,s,null,r,i)}for(o in r)if(i=r[o],a=n[o],r.hasOwnProperty(
o)&&(i!=null||a!=null))switch(o){case"value":i!==a&&(ce=!0),f=i;break;case"defaultValue":i!==a&&(ce=!0),d=i;break;case"children":break;case"dangerouslySetInnerHTML":if(i!=null)throw Error(_(91));break;default:
i!==a&&be(e,t,o,i,r,a)}_2(e,f,d);return;case"option":for(var m in n)f=n[m],n.hasOwnProperty(m)&&f!=null&&!r.hasOwnProperty(m)&&(m==="selected"?e.selected=!1:be(e,t,m,null,r,f));for(l in r)f=r[l],d=n[l],
r.hasOwnProperty(l)&&f!==d&&(f!=null||d!=null)&&(l==="selected"?(f!==d&&(ce=!0),e.selected=f&&typeof f!="function"&&typeof f!="symbol"):be(e,t,l,f,r,d));return;case"img":case"link":case"area":case"bas\
e":case"br":case"col":case"embed":case"hr":case"keygen":case"meta":case"param":case"source":case"track":case"wbr":case"menuitem":for(var b in n)f=n[b],n.hasOwnProperty(b)&&f!=null&&!r.hasOwnProperty(b)&&
be(e,t,b,null,r,f);for(u in r)if(f=r[u],d=n[u],r.hasOwnProperty(u)&&f!==d&&(f!=null||d!=null))switch(u){case"children":case"dangerouslySetInnerHTML":if(f!=null)throw Error(_(137,t));break;default:be(e,
t,u,f,r,d)}return;default:if(w1(t)){for(var v in n)f=n[v],n.hasOwnProperty(v)&&f!==void 0&&!r.hasOwnProperty(v)&&s1(e,t,v,void 0,r,f);for(c in r)f=r[c],d=n[c],!r.hasOwnProperty(c)||f===d||f===void 0&&
d===void 0||s1(e,t,c,f,r,d);return}}for(var p in n)f=n[p],n.hasOwnProperty(p)&&f!=null&&!r.hasOwnProperty(p)&&be(e,t,p,null,r,f);for(x in r)f=r[x],d=n[x],!r.hasOwnProperty(x)||f===d||f==null&&d==null||
be(e,t,x,f,r,d)}function zv(e){switch(e){case"css":case"script":case"font":case"img":case"image":case"input":case"link":return!0;default:return!1}}function n_(){if(typeof performance.getEntriesByType==
"function"){for(var e=0,t=0,n=performance.getEntriesByType("resource"),r=0;r<n.length;r++){var i=n[r],a=i.transferSize,o=i.initiatorType,s=i.duration;if(a&&s&&zv(o)){for(o=0,s=i.responseEnd,r+=1;r<n.length;r++){
var l=n[r],u=l.startTime;if(u>s)break;var c=l.transferSize,x=l.initiatorType;c&&zv(x)&&(l=l.responseEnd,o+=c*(l<s?1:(s-u)/(l-u)))}if(--r,t+=8*(a+o)/(i.duration/1e3),e++,10<e)break}}if(0<e)return t/e/1e6}
return navigator.connection&&(e=navigator.connection.downlink,typeof e=="number")?e:5}var l1=null,u1=null;function jl(e){return e.nodeType===9?e:e.ownerDocument}function Uv(e){switch(e){case"http://ww\
w.w3.org/2000/svg":return 1;case"http://www.w3.org/1998/Math/MathML":return 2;default:return 0}}function DE(e,t){if(e===0)switch(t){case"svg":return 1;case"math":return 2;default:return 0}return e===1&&
t==="foreignObject"?0:e}function IE(e,t,n,r){return n=jl(n).createElement(e),n[xt]=r,n[Kt]=t,pt(n,e,t),rt(n),n}function c1(e,t){return e==="textarea"||e==="noscript"||typeof t.children=="string"||typeof t.
children=="number"||typeof t.children=="bigint"||typeof t.dangerouslySetInnerHTML=="object"&&t.dangerouslySetInnerHTML!==null&&t.dangerouslySetInnerHTML.__html!=null}var im=null;function r_(){var e=window.
event;return e&&e.type==="popstate"?e===im?!1:(im=e,!0):(im=null,!1)}var up=typeof setTimeout=="function"?setTimeout:void 0,i_=typeof clearTimeout=="function"?clearTimeout:void 0,Pv=typeof Promise=="f\
unction"?Promise:void 0,Bv=typeof requestAnimationFrame=="function"?requestAnimationFrame:up,a_=typeof queueMicrotask=="function"?queueMicrotask:typeof Pv<"u"?function(e){return Pv.resolve(null).then(
e).catch(o_)}:up;function o_(e){setTimeout(function(){throw e})}function Ii(e){return e==="head"}function Hv(e,t){var n=t,r=0;do{var i=n.nextSibling;if(e.removeChild(n),i&&i.nodeType===8)if(n=i.data,n===
"/$"||n==="/&"){if(r===0){e.removeChild(i),ts(t);return}r--}else if(n==="$"||n==="$?"||n==="$~"||n==="$!"||n==="&")r++;else if(n==="html")om(e.ownerDocument.documentElement);else if(n==="head"){n=e.ownerDocument.
head,om(n);for(var a=n.firstChild;a;){var o=a.nextSibling,s=a.nodeName;a[Wl]||s==="SCRIPT"||s==="STYLE"||s==="LINK"&&a.rel.toLowerCase()==="stylesheet"||n.removeChild(a),a=o}}else n==="body"&&om(e.ownerDocument.
body);n=i}while(n);ts(t)}function Gv(e,t){var n=e;e=0;do{var r=n.nextSibling;if(n.nodeType===1?t?(n._stashedDisplay=n.style.display,n.style.display="none"):(n.style.display=n._stashedDisplay||"",n.getAttribute(
"style")===""&&n.removeAttribute("style")):n.nodeType===3&&(t?(n._stashedText=n.nodeValue,n.nodeValue=""):n.nodeValue=n._stashedText||""),r&&r.nodeType===8)if(n=r.data,n==="/$"){if(e===0)break;e--}else
n!=="$"&&n!=="$?"&&n!=="$~"&&n!=="$!"||e++;n=r}while(n)}function zE(e,t,n){if(t=CSS.escape(t)!==t?"r-"+btoa(t).replace(/=/g,""):t,e.style.viewTransitionName=t,n!=null&&(e.style.viewTransitionClass=n),
n=getComputedStyle(e),n.display==="inline"){if(t=e.getClientRects(),t.length===1)var r=1;else for(var i=r=0;i<t.length;i++){var a=t[i];0<a.width&&0<a.height&&r++}r===1&&(e=e.style,e.display=t.length===
1?"inline-block":"block",e.marginTop="-"+n.paddingTop,e.marginBottom="-"+n.paddingBottom)}}function UE(e,t){e=e.style,t=t.style;var n=t!=null?t.hasOwnProperty("viewTransitionName")?t.viewTransitionName:
t.hasOwnProperty("view-transition-name")?t["view-transition-name"]:null:null;e.viewTransitionName=n==null||typeof n=="boolean"?"":(""+n).trim(),n=t!=null?t.hasOwnProperty("viewTransitionClass")?t.viewTransitionClass:
t.hasOwnProperty("view-transition-class")?t["view-transition-class"]:null:null,e.viewTransitionClass=n==null||typeof n=="boolean"?"":(""+n).trim(),e.display==="inline-block"&&(t==null?e.display=e.margin=
"":(n=t.display,e.display=n==null||typeof n=="boolean"?"":n,n=t.margin,n!=null?e.margin=n:(n=t.hasOwnProperty("marginTop")?t.marginTop:t["margin-top"],e.marginTop=n==null||typeof n=="boolean"?"":n,t=t.
hasOwnProperty("marginBottom")?t.marginBottom:t["margin-bottom"],e.marginBottom=t==null||typeof t=="boolean"?"":t)))}function PE(e,t,n){return n=n.ownerDocument.defaultView,{rect:e,abs:t.position==="a\
bsolute"||t.position==="fixed",clip:t.clipPath!=="none"||t.overflow!=="visible"||t.filter!=="none"||t.mask!=="none"||t.mask!=="none"||t.borderRadius!=="0px",view:0<=e.bottom&&0<=e.right&&e.top<=n.innerHeight&&
e.left<=n.innerWidth}}function x1(e){var t=e.getBoundingClientRect(),n=getComputedStyle(e);return PE(t,n,e)}function s_(e){var t=e.getBoundingClientRect();t=new DOMRect(t.x+2e4,t.y+2e4,t.width,t.height);
var n=getComputedStyle(e);return PE(t,n,e)}function l_(e){return e.documentElement.clientHeight}function u_(e){this.addEventListener("load",e),this.addEventListener("error",e)}function c_(e,t,n,r,i,a,o,s,l){
var u=t.nodeType===9?t:t.ownerDocument;try{var c=u.startViewTransition({update:function(){var f=u.defaultView,d=f.navigation&&f.navigation.transition,m=u.fonts.status;r();var b=[];if(m==="loaded"&&(l_(
u),u.fonts.status==="loading"&&b.push(u.fonts.ready)),m=b.length,e!==null)for(var v=e.suspenseyImages,p=0,h=0;h<v.length;h++){var g=v[h];if(!g.complete){var y=g.getBoundingClientRect();if(0<y.bottom&&
0<y.right&&y.top<f.innerHeight&&y.left<f.innerWidth){if(p+=ZE(g),p>rx){b.length=m;break}g=new Promise(u_.bind(g)),b.push(g)}}}if(0<b.length)return f=Promise.race([Promise.all(b),new Promise(function(C){
return setTimeout(C,500)})]).then(i,i),(d?Promise.allSettled([d.finished,f]):f).then(a,a);if(i(),d)return d.finished.then(a,a);a()},types:n});u.__reactViewTransition=c;var x=[];return c.ready.then(function(){
for(var f=u.documentElement.getAnimations({subtree:!0}),d=0;d<f.length;d++){var m=f[d],b=m.effect,v=b.pseudoElement;if(v!=null&&v.startsWith("::view-transition")){x.push(m),m=b.getKeyframes();for(var p=v=
void 0,h=!0,g=0;g<m.length;g++){var y=m[g],C=y.width;if(v===void 0)v=C;else if(v!==C){h=!1;break}if(C=y.height,p===void 0)p=C;else if(p!==C){h=!1;break}delete y.width,delete y.height,y.transform==="no\
ne"&&delete y.transform}h&&v!==void 0&&p!==void 0&&(b.setKeyframes(m),h=getComputedStyle(b.target,b.pseudoElement),h.width!==v||h.height!==p)&&(h=m[0],h.width=v,h.height=p,h=m[m.length-1],h.width=v,h.
height=p,b.setKeyframes(m))}}o()},function(f){u.__reactViewTransition===c&&(u.__reactViewTransition=null);try{typeof f=="object"&&f!==null&&f.name==="InvalidStateError"&&(f.message==="View transition \
was skipped because document visibility state is hidden."||f.message==="Skipping view transition because document visibility state has become hidden."||f.message==="Skipping view transition because vi\
ewport size changed."||f.message==="Transition was aborted because of invalid state")&&(f=null),f!==null&&l(f)}finally{r(),i(),o()}}),c.finished.finally(function(){for(var f=0;f<x.length;f++)x[f].cancel();
u.__reactViewTransition===c&&(u.__reactViewTransition=null),s()}),c}catch{return r(),i(),o(),null}}function xa(e,t){this._scope=document.documentElement,this._selector="::view-transition-"+e+"("+t+")"}
xa.prototype.animate=function(e,t){return t=typeof t=="number"?{duration:t}:Me({},t),t.pseudoElement=this._selector,this._scope.animate(e,t)};xa.prototype.getAnimations=function(){for(var e=this._scope,
t=this._selector,n=e.getAnimations({subtree:!0}),r=[],i=0;i<n.length;i++){var a=n[i].effect;a!==null&&a.target===e&&a.pseudoElement===t&&r.push(n[i])}return r};xa.prototype.getComputedStyle=function(){
return getComputedStyle(this._scope,this._selector)};function BE(e){return{name:e,group:new xa("group",e),imagePair:new xa("image-pair",e),old:new xa("old",e),new:new xa("new",e)}}function mn(e){this.
_fragmentFiber=e,this._observers=this._eventListeners=null}mn.prototype.addEventListener=function(e,t,n){var r=null,i=null;if(!(n!=null&&typeof n!="boolean"&&(r=n.signal||null,r!==null&&r.aborted))){this.
_eventListeners===null&&(this._eventListeners=[]);var a=this._eventListeners;if(HE(a,e,t,n)===-1){var o=this,s=t;n!=null&&typeof n!="boolean"&&n.once===!0&&(s=function(l){o.removeEventListener(e,t,n),
typeof t=="function"?t.call(this,l):t.handleEvent(l)}),r!==null&&(i=o.removeEventListener.bind(o,e,t,n),r.addEventListener("abort",i,{once:!0}),i=r.removeEventListener.bind(r,"abort",i)),r=Zo(n),a.push(
{type:e,listener:t,optionsOrUseCapture:n,attachedListener:s,cleanup:i}),Xt(this._fragmentFiber.child,!1,x_,e,s,r)}this._eventListeners=a}};function x_(e,t,n,r){return Ze(e).addEventListener(t,n,r),!1}
mn.prototype.removeEventListener=function(e,t,n){var r=this._eventListeners;if(r!==null&&(t=HE(r,e,t,n),t!==-1)){var i=r[t];n=i.attachedListener;var a=i.cleanup;i=Zo(i.optionsOrUseCapture),Xt(this._fragmentFiber.
child,!1,f_,e,n,i),r.splice(t,1),a!==null&&a()}};function f_(e,t,n,r){return Ze(e).removeEventListener(t,n,r),!1}function Zo(e){return e!=null&&typeof e!="boolean"&&(e.once===!0||e.signal instanceof AbortSignal)?
{capture:e.capture,passive:e.passive}:e}function Fv(e){return e==null?"c=0":typeof e=="boolean"?"c="+(e?"1":"0"):"c="+(e.capture?"1":"0")}function HE(e,t,n,r){if(e.length===0)return-1;r=Fv(r);for(var i=0;i<
e.length;i++){var a=e[i];if(a.type===t&&a.listener===n&&Fv(a.optionsOrUseCapture)===r)return i}return-1}mn.prototype.dispatchEvent=function(e){var t=Ta(this._fragmentFiber);if(t===null)return!0;t=Ze(t);
var n=this._eventListeners;if(n!==null&&0<n.length||!e.bubbles){var r=t.nodeType===9?t.createComment(""):document.createTextNode("");if(n)for(var i=0;i<n.length;i++){var a=n[i];r.addEventListener(a.type,
a.attachedListener,Zo(a.optionsOrUseCapture))}if(t.appendChild(r),e=r.dispatchEvent(e),n)for(i=0;i<n.length;i++)a=n[i],r.removeEventListener(a.type,a.attachedListener,Zo(a.optionsOrUseCapture));return t.
removeChild(r),e}return t.dispatchEvent(e)};mn.prototype.focus=function(e){Xt(this._fragmentFiber.child,!0,GE,e,void 0,void 0)};function GE(e,t){return e.tag===6?!1:(e=Ze(e),M_(e,t))}mn.prototype.focusLast=
function(e){var t=[];Xt(this._fragmentFiber.child,!0,cp,t,void 0,void 0);for(var n=t.length-1;0<=n&&!GE(t[n],e);n--);};function cp(e,t){return t.push(e),!1}mn.prototype.blur=function(){var e=Ta(this._fragmentFiber);
e!==null&&(e=Ze(e),e=jl(e).activeElement,e!==null&&Xt(this._fragmentFiber.child,!1,d_,e,void 0,void 0))};function d_(e,t){return e.tag===6?!1:(e=Ze(e),e===t||e.contains(t)?(t.blur(),!0):!1)}mn.prototype.
observeUsing=function(e){this._observers===null&&(this._observers=new Set),this._observers.add(e),Xt(this._fragmentFiber.child,!1,m_,e,void 0,void 0)};function m_(e,t){return e.tag===6||(e=Ze(e),t.observe(
e)),!1}mn.prototype.unobserveUsing=function(e){var t=this._observers;if(t!==null&&t.has(e)){t.delete(e),Xt(this._fragmentFiber.child,!1,p_,e,void 0,void 0);for(var n=t=0;n<Pn.length;n++){var r=Pn[n];r.
fragmentInstance===this&&r.observer===e?e.unobserve(r.instance):Pn[t++]=r}Pn.length=t}};function p_(e,t){return e.tag===6||(e=Ze(e),t.unobserve(e)),!1}var Pn=[],am=!1;function h_(e,t,n){Pn.push({fragmentInstance:e,
observer:t,instance:n}),am||(am=!0,T_(function(){am=!1;var r=Pn;Pn=[];for(var i=0;i<r.length;i++){var a=r[i];a.observer.unobserve(a.instance)}}))}mn.prototype.getClientRects=function(){var e=[];return Xt(
this._fragmentFiber.child,!1,g_,e,void 0,void 0),e};function g_(e,t){if(e.tag===6){e=e.stateNode;var n=e.ownerDocument.createRange();n.selectNodeContents(e),t.push.apply(t,n.getClientRects())}else e=Ze(
e),t.push.apply(t,e.getClientRects());return!1}mn.prototype.getRootNode=function(e){var t=Ta(this._fragmentFiber);return t===null?this:Ze(t).getRootNode(e)};mn.prototype.compareDocumentPosition=function(e){
var t=Ta(this._fragmentFiber);if(t===null)return Node.DOCUMENT_POSITION_DISCONNECTED;var n=[];Xt(this._fragmentFiber.child,!1,cp,n,void 0,void 0);var r=Ze(t);if(n.length===0){if(n=r,Ey(this._fragmentFiber)){
e:{for(t=this._fragmentFiber.return;t!==null;){if(t.tag===4){t=t.stateNode.containerInfo;break e}if(t.tag===3||t.tag===5||t.tag===27)break;t=t.return}t=null}t!=null&&(n=t)}t=this._fragmentFiber;var i=r=
n.compareDocumentPosition(e);return n===e?i=Node.DOCUMENT_POSITION_CONTAINS:r&Node.DOCUMENT_POSITION_CONTAINED_BY&&(n=c2(t)[1],n===null?i=Node.DOCUMENT_POSITION_PRECEDING:(e=Ze(n).compareDocumentPosition(
e),i=e===0||e&Node.DOCUMENT_POSITION_FOLLOWING?Node.DOCUMENT_POSITION_FOLLOWING:Node.DOCUMENT_POSITION_PRECEDING)),i|=Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC}t=Ze(n[0]),i=Ze(n[n.length-1]);var a=Ey(
this._fragmentFiber)?t.parentElement:r;if(a==null)return Node.DOCUMENT_POSITION_DISCONNECTED;r=a.compareDocumentPosition(t)&Node.DOCUMENT_POSITION_CONTAINED_BY,a=a.compareDocumentPosition(i)&Node.DOCUMENT_POSITION_CONTAINED_BY;
var o=t.compareDocumentPosition(e),s=i.compareDocumentPosition(e),l=o&Node.DOCUMENT_POSITION_CONTAINED_BY||s&Node.DOCUMENT_POSITION_CONTAINED_BY;return s=r&&a&&o&Node.DOCUMENT_POSITION_FOLLOWING&&s&Node.
DOCUMENT_POSITION_PRECEDING,t=r&&t===e||a&&i===e||l||s?Node.DOCUMENT_POSITION_CONTAINED_BY:!r&&t===e||!a&&i===e?Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC:o,t&Node.DOCUMENT_POSITION_DISCONNECTED||
t&Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC||b_(t,this._fragmentFiber,n[0],n[n.length-1],e)?t:Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC};function b_(e,t,n,r,i){var a=ca(i);if(e&Node.DOCUMENT_POSITION_CONTAINED_BY){
if(n=!!a)e:{for(;a!==null;){if(a.tag===7&&(a===t||a.alternate===t)){n=!0;break e}a=a.return}n=!1}return n}if(e&Node.DOCUMENT_POSITION_CONTAINS){if(a===null)return a=i.ownerDocument,i===a||i===a.documentElement||
i===a.body;e:{for(a=t,t=Ta(t);a!==null;){if(!(a.tag!==5&&a.tag!==3&&a.tag!==27||a!==t&&a.alternate!==t)){a=!0;break e}a=a.return}a=!1}return a}return e&Node.DOCUMENT_POSITION_PRECEDING?((t=!!a)&&!(t=a===
n)&&(t=lm(n,a,wy),t===null?t=!1:(Xt(t,!0,XN,a,n),a=So,So=null,t=a!==null)),t):e&Node.DOCUMENT_POSITION_FOLLOWING?((t=!!a)&&!(t=a===r)&&(t=lm(r,a,wy),t===null?t=!1:(Xt(t,!0,KN,a,r),a=So,sm=So=null,t=a!==
null)),t):!1}function jv(e,t){var n=e.ownerDocument.createRange();n.selectNodeContents(e),e=n.getBoundingClientRect(),window.scrollTo(window.scrollX+e.left,t?window.scrollY+e.top:window.scrollY+e.bottom-
window.innerHeight)}mn.prototype.scrollIntoView=function(e){if(typeof e=="object")throw Error(_(566));var t=[];Xt(this._fragmentFiber.child,!1,cp,t,void 0,void 0);var n=e!==!1;if(t.length===0){var r=c2(
this._fragmentFiber);if(r=n?r[1]||r[0]||Ta(this._fragmentFiber):r[0]||r[1],r===null)return;if(r.tag===6){e=Ze(r),jv(e,n);return}if(r=Ze(r),r.nodeType!==9){if(r.nodeType===11){n="host"in r?r.host:null,
n!==null&&n.scrollIntoView(e);return}r.scrollIntoView(e)}}for(r=n?t.length-1:0;r!==(n?-1:t.length);){var i=t[r];i.tag===6?(i=Ze(i),jv(i,n)):Ze(i).scrollIntoView(e),r+=n?-1:1}};function y_(e,t){return e=
Ze(e),FE(e,t),!1}function FE(e,t){e.reactFragments==null&&(e.reactFragments=new Set),e.reactFragments.add(t)}function jE(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];
e.addEventListener(i.type,i.attachedListener,Zo(i.optionsOrUseCapture))}e.nodeType!==3&&(n=t._observers,n!==null&&n.forEach(function(a){for(var o=0,s=0;s<Pn.length;s++){var l=Pn[s];(l.fragmentInstance!==
t||l.observer!==a||l.instance!==e)&&(Pn[o++]=l)}Pn.length=o,a.observe(e)}),FE(e,t))}function v_(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.removeEventListener(i.
type,i.attachedListener,Zo(i.optionsOrUseCapture))}e.nodeType!==3&&(n=t._observers,n!==null&&n.forEach(function(a){typeof a.rootMargin=="string"?h_(t,a,e):a.unobserve(e)}),e.reactFragments!=null&&e.reactFragments.
delete(t))}function f1(e){var t=e.firstChild;for(t&&t.nodeType===10&&(t=t.nextSibling);t;){var n=t;switch(t=t.nextSibling,n.nodeName){case"HTML":case"HEAD":case"BODY":f1(n),Ix(n);continue;case"SCRIPT":case"\
STYLE":continue;case"LINK":if(n.rel.toLowerCase()==="stylesheet")continue}e.removeChild(n)}}function S_(e,t,n,r){for(;e.nodeType===1;){var i=n;if(e.nodeName.toLowerCase()!==t.toLowerCase()){if(!r&&(e.
nodeName!=="INPUT"||e.type!=="hidden"))break}else if(r){if(!e[Wl])switch(t){case"meta":if(!e.hasAttribute("itemprop"))break;return e;case"link":if(a=e.getAttribute("rel"),a==="stylesheet"&&e.hasAttribute(
"data-precedence"))break;if(a!==i.rel||e.getAttribute("href")!==(i.href==null||i.href===""?null:i.href)||e.getAttribute("crossorigin")!==(i.crossOrigin==null?null:i.crossOrigin)||e.getAttribute("title")!==
(i.title==null?null:i.title))break;return e;case"style":if(e.hasAttribute("data-precedence"))break;return e;case"script":if(a=e.getAttribute("src"),(a!==(i.src==null?null:i.src)||e.getAttribute("type")!==
(i.type==null?null:i.type)||e.getAttribute("crossorigin")!==(i.crossOrigin==null?null:i.crossOrigin))&&a&&e.hasAttribute("async")&&!e.hasAttribute("itemprop"))break;return e;default:return e}}else if(t===
"input"&&e.type==="hidden"){var a=i.name==null?null:""+i.name;if(i.type==="hidden"&&e.getAttribute("name")===a)return e}else return e;if(e=kn(e.nextSibling),e===null)break}return null}function E_(e,t,n){
if(t==="")return null;for(;e.nodeType!==3;)if((e.nodeType!==1||e.nodeName!=="INPUT"||e.type!=="hidden")&&!n||(e=kn(e.nextSibling),e===null))return null;return e}function VE(e,t){for(;e.nodeType!==8;)if((e.
nodeType!==1||e.nodeName!=="INPUT"||e.type!=="hidden")&&!t||(e=kn(e.nextSibling),e===null))return null;return e}function d1(e){return e.data==="$?"||e.data==="$~"}function xp(e){return e.data==="$!"||
e.data==="$?"&&e.ownerDocument.readyState!=="loading"}function w_(e,t){var n=e.ownerDocument;if(e.data==="$~")e._reactRetry=t;else if(e.data!=="$?"||n.readyState!=="loading")t();else{var r=function(){
t(),n.removeEventListener("DOMContentLoaded",r)};n.addEventListener("DOMContentLoaded",r),e._reactRetry=r}}function kn(e){for(;e!=null;e=e.nextSibling){var t=e.nodeType;if(t===1||t===3)break;if(t===8){
if(t=e.data,t==="$"||t==="$!"||t==="$?"||t==="$~"||t==="&"||t==="F!"||t==="F")break;if(t==="/$"||t==="/&")return null}}return e}var m1=null;function Vv(e){e=e.nextSibling;for(var t=0;e;){if(e.nodeType===
8){var n=e.data;if(n==="/$"||n==="/&"){if(t===0)return kn(e.nextSibling);t--}else n!=="$"&&n!=="$!"&&n!=="$?"&&n!=="$~"&&n!=="&"||t++}e=e.nextSibling}return null}function Yv(e){e=e.previousSibling;for(var t=0;e;){
if(e.nodeType===8){var n=e.data;if(n==="$"||n==="$!"||n==="$?"||n==="$~"||n==="&"){if(t===0)return e;t--}else n!=="/$"&&n!=="/&"||t++}e=e.previousSibling}return null}function M_(e,t){function n(){r=!0}
if(e.ownerDocument.activeElement===e)return!0;var r=!1;try{e.ownerDocument.addEventListener("focus",n,!0),(e.focus||HTMLElement.prototype.focus).call(e,t)}finally{e.ownerDocument.removeEventListener("\
focus",n,!0)}return r}function T_(e){Bv(function(){Bv(function(t){return e(t)})})}function YE(e,t,n){switch(t=jl(n),e){case"html":if(e=t.documentElement,!e)throw Error(_(452));return e;case"head":if(e=
t.head,!e)throw Error(_(453));return e;case"body":if(e=t.body,!e)throw Error(_(454));return e;default:throw Error(_(451))}}function $E(e,t,n){for(var r in n){var i=n[r];n.hasOwnProperty(r)&&i!=null&&be(
e,t,r,null,e_,i)}n.dangerouslySetInnerHTML!=null&&(e.textContent=""),e.onclick===lr&&(e.onclick=null),Ix(e)}function om(e){for(var t=e.attributes;t.length;)e.removeAttributeNode(t[0]);Ix(e)}var Nn=new Map,
$v=new Set;function Vl(e){if(typeof e.getRootNode=="function"){var t=e.getRootNode();if(t.nodeType===9||t.nodeType===11)return t}return e.nodeType===9?e:e.ownerDocument}var $r=fe.d;fe.d={f:C_,r:k_,D:N_,
C:__,L:R_,m:A_,X:q_,S:O_,M:L_};function C_(){var e=$r.f(),t=Qx();return e||t}function k_(e){var t=rs(e);t!==null&&t.tag===5&&t.type==="form"?AS(t):$r.r(e)}var ss=typeof document>"u"?null:document;function XE(e,t,n){
var r=ss;if(r&&typeof t=="string"&&t){var i=Mn(t);i='link[rel="'+e+'"][href="'+i+'"]',typeof n=="string"&&(i+='[crossorigin="'+n+'"]'),$v.has(i)||($v.add(i),e={rel:e,crossOrigin:n,href:t},r.querySelector(
i)===null&&(t=r.createElement("link"),pt(t,"link",e),rt(t),r.head.appendChild(t)))}}function N_(e){$r.D(e),XE("dns-prefetch",e,null)}function __(e,t){$r.C(e,t),XE("preconnect",e,t)}function R_(e,t,n){
$r.L(e,t,n);var r=ss;if(r&&e&&t){var i='link[rel="preload"][as="'+Mn(t)+'"]';t==="image"&&n&&n.imageSrcSet?(i+='[imagesrcset="'+Mn(n.imageSrcSet)+'"]',typeof n.imageSizes=="string"&&(i+='[imagesizes="'+
Mn(n.imageSizes)+'"]')):i+='[href="'+Mn(e)+'"]';var a=i;switch(t){case"style":a=Jo(e);break;case"script":a=ls(e)}if(!(Nn.has(a)||(e=Me({rel:"preload",href:t==="image"&&n&&n.imageSrcSet?void 0:e,as:t},
n),Nn.set(a,e),r.querySelector(i)!==null||t==="style"&&r.querySelector(au(a))||t==="script"&&r.querySelector(ou(a))))){var o=r.createElement("link");pt(o,"link",e),t==="style"&&(o[cx]=!0,o.onload=o.onerror=
function(){w2(o)}),rt(o),r.head.appendChild(o)}}}function A_(e,t){$r.m(e,t);var n=ss;if(n&&e){var r=t&&typeof t.as=="string"?t.as:"script",i='link[rel="modulepreload"][as="'+Mn(r)+'"][href="'+Mn(e)+'"\
]',a=i;switch(r){case"audioworklet":case"paintworklet":case"serviceworker":case"sharedworker":case"worker":case"script":a=ls(e)}if(!Nn.has(a)&&(e=Me({rel:"modulepreload",href:e},t),Nn.set(a,e),n.querySelector(
i)===null)){switch(r){case"audioworklet":case"paintworklet":case"serviceworker":case"sharedworker":case"worker":case"script":if(n.querySelector(ou(a)))return}r=n.createElement("link"),pt(r,"link",e),rt(
r),n.head.appendChild(r)}}}function O_(e,t,n){$r.S(e,t,n);var r=ss;if(r&&e){var i=qo(r).hoistableStyles,a=Jo(e);t=t||"default";var o=i.get(a);if(!o){var s={loading:0,preload:null};if(o=r.querySelector(
au(a)))s.loading=5;else{e=Me({rel:"stylesheet",href:e,"data-precedence":t},n),(n=Nn.get(a))&&fp(e,n);var l=o=r.createElement("link");rt(l),pt(l,"link",e),l._p=new Promise(function(u,c){l.onload=u,l.onerror=
c}),l.addEventListener("load",function(){s.loading|=1}),l.addEventListener("error",function(){s.loading|=2}),s.loading|=4,tx(o,t,r)}o={type:"stylesheet",instance:o,count:1,state:s},i.set(a,o)}}}function q_(e,t){
$r.X(e,t);var n=ss;if(n&&e){var r=qo(n).hoistableScripts,i=ls(e),a=r.get(i);a||(a=n.querySelector(ou(i)),a||(e=Me({src:e,async:!0},t),(t=Nn.get(i))&&dp(e,t),a=n.createElement("script"),rt(a),pt(a,"lin\
k",e),n.head.appendChild(a)),a={type:"script",instance:a,count:1,state:null},r.set(i,a))}}function L_(e,t){$r.M(e,t);var n=ss;if(n&&e){var r=qo(n).hoistableScripts,i=ls(e),a=r.get(i);a||(a=n.querySelector(
ou(i)),a||(e=Me({src:e,async:!0,type:"module"},t),(t=Nn.get(i))&&dp(e,t),a=n.createElement("script"),rt(a),pt(a,"link",e),n.head.appendChild(a)),a={type:"script",instance:a,count:1,state:null},r.set(i,
a))}}function Xv(e,t,n,r){var i=(i=vi.current)?Vl(i):null;if(!i)throw Error(_(446));switch(e){case"meta":case"title":return null;case"style":return typeof n.precedence=="string"&&typeof n.href=="strin\
g"?(n=Jo(n.href),t=qo(i).hoistableStyles,r=t.get(n),r||(r={type:"style",instance:null,count:0,state:null},t.set(n,r)),r):{type:"void",instance:null,count:0,state:null};case"link":if(n.rel==="styleshee\
t"&&typeof n.href=="string"&&typeof n.precedence=="string"){e=Jo(n.href);var a=qo(i).hoistableStyles,o=a.get(e);if(o||(i=i.ownerDocument||i,o={type:"stylesheet",instance:null,count:0,state:{loading:0,
preload:null}},a.set(e,o),(a=i.querySelector(au(e)))?a._p||(o.instance=a,o.state.loading=5):(a=Nn.get(e),a||(a={rel:"preload",as:"style",href:n.href,crossOrigin:n.crossOrigin,integrity:n.integrity,media:n.
media,hrefLang:n.hrefLang,referrerPolicy:n.referrerPolicy},Nn.set(e,a)),D_(i,e,a,o.state))),t&&r===null)throw Error(_(528,""));return o}if(t&&r!==null)throw Error(_(529,""));return null;case"script":return t=
n.async,n=n.src,typeof n=="string"&&t&&typeof t!="function"&&typeof t!="symbol"?(n=ls(n),t=qo(i).hoistableScripts,r=t.get(n),r||(r={type:"script",instance:null,count:0,state:null},t.set(n,r)),r):{type:"\
void",instance:null,count:0,state:null};default:throw Error(_(444,e))}}function Jo(e){return'href="'+Mn(e)+'"'}function au(e){return'link[rel="stylesheet"]['+e+"]"}function KE(e){return Me({},e,{"data\
-precedence":e.precedence,precedence:null})}function D_(e,t,n,r){if(t=e.querySelector('link[rel="preload"][as="style"]['+t+"]")){if(t[cx]!==!0){r.loading=1;return}}else t=e.createElement("link"),t[cx]=
!0,t.onload=t.onerror=w2.bind(null,t),pt(t,"link",n),rt(t),e.head.appendChild(t);r.preload=t,t.addEventListener("load",function(){return r.loading|=1}),t.addEventListener("error",function(){return r.loading|=
2})}function ls(e){return'[src="'+Mn(e)+'"]'}function ou(e){return"script[async]"+e}function Kv(e,t,n){if(t.count++,t.instance===null)switch(t.type){case"style":var r=e.querySelector('style[data-href~\
="'+Mn(n.href)+'"]');if(r)return t.instance=r,rt(r),r;var i=Me({},n,{"data-href":n.href,"data-precedence":n.precedence,href:null,precedence:null});return r=(e.ownerDocument||e).createElement("style"),
rt(r),pt(r,"style",i),tx(r,n.precedence,e),t.instance=r;case"stylesheet":i=Jo(n.href);var a=e.querySelector(au(i));if(a)return t.state.loading|=4,t.instance=a,rt(a),a;r=KE(n),(i=Nn.get(i))&&fp(r,i),a=
(e.ownerDocument||e).createElement("link"),rt(a);var o=a;return o._p=new Promise(function(s,l){o.onload=s,o.onerror=l}),pt(a,"link",r),t.state.loading|=4,tx(a,n.precedence,e),t.instance=a;case"script":
return a=ls(n.src),(i=e.querySelector(ou(a)))?(t.instance=i,rt(i),i):(r=n,(i=Nn.get(a))&&(r=Me({},n),dp(r,i)),e=e.ownerDocument||e,i=e.createElement("script"),rt(i),pt(i,"link",r),e.head.appendChild(i),
t.instance=i);case"void":return null;default:throw Error(_(443,t.type))}else t.type==="stylesheet"&&(t.state.loading&4)===0&&(r=t.instance,t.state.loading|=4,tx(r,n.precedence,e));return t.instance}function tx(e,t,n){
for(var r=n.querySelectorAll('link[rel="stylesheet"][data-precedence],style[data-precedence]'),i=r.length?r[r.length-1]:null,a=i,o=0;o<r.length;o++){var s=r[o];if(s.dataset.precedence===t)a=s;else if(a!==
i)break}a?a.parentNode.insertBefore(e,a.nextSibling):(t=n.nodeType===9?n.head:n,t.insertBefore(e,t.firstChild))}function fp(e,t){e.crossOrigin==null&&(e.crossOrigin=t.crossOrigin),e.referrerPolicy==null&&
(e.referrerPolicy=t.referrerPolicy),e.title==null&&(e.title=t.title)}function dp(e,t){e.crossOrigin==null&&(e.crossOrigin=t.crossOrigin),e.referrerPolicy==null&&(e.referrerPolicy=t.referrerPolicy),e.integrity==
null&&(e.integrity=t.integrity)}var nx=null;function Qv(e,t,n){if(nx===null){var r=new Map,i=nx=new Map;i.set(n,r)}else i=nx,r=i.get(n),r||(r=new Map,i.set(n,r));if(r.has(e))return r;for(r.set(e,null),
n=n.getElementsByTagName(e),i=0;i<n.length;i++){var a=n[i];if(!(a[Wl]||a[xt]||e==="link"&&a.getAttribute("rel")==="stylesheet")&&a.namespaceURI!=="http://www.w3.org/2000/svg"){var o=a.getAttribute(t)||
"";o=e+o;var s=r.get(o);s?s.push(a):r.set(o,[a])}}return r}function p1(e,t,n){e=e.ownerDocument||e,e.head.insertBefore(n,t==="title"?e.querySelector("head > title"):null)}function I_(e,t,n){if(n===1||
t.itemProp!=null)return!1;switch(e){case"meta":case"title":return!0;case"style":if(typeof t.precedence!="string"||typeof t.href!="string"||t.href==="")break;return!0;case"link":if(typeof t.rel!="strin\
g"||typeof t.href!="string"||t.href===""||t.onLoad||t.onError)break;return t.rel==="stylesheet"?(e=t.disabled,typeof t.precedence=="string"&&e==null):!0;case"script":if(t.async&&typeof t.async!="funct\
ion"&&typeof t.async!="symbol"&&!t.onLoad&&!t.onError&&t.src&&typeof t.src=="string")return!0}return!1}function Zv(e,t){return e==="img"&&t.src!=null&&t.src!==""&&t.onLoad==null&&t.loading!=="lazy"}function QE(e){
return!(e.type==="stylesheet"&&(e.state.loading&3)===0)}function ZE(e){return(e.width||100)*(e.height||100)*(typeof devicePixelRatio=="number"?devicePixelRatio:1)*.25}function Jv(e,t){typeof t.decode==
"function"&&(e.imgCount++,t.complete||(e.imgBytes+=ZE(t),e.suspenseyImages.push(t)),e=P_.bind(e),t.decode().then(e,e))}function z_(e,t,n,r){if(n.type==="stylesheet"&&(typeof r.media!="string"||matchMedia(
r.media).matches!==!1)&&(n.state.loading&4)===0){if(n.instance===null){var i=Jo(r.href),a=t.querySelector(au(i));if(a){t=a._p,t!==null&&typeof t=="object"&&typeof t.then=="function"&&(e.count++,e=Yl.bind(
e),t.then(e,e)),n.state.loading|=4,n.instance=a,rt(a);return}a=t.ownerDocument||t,r=KE(r),(i=Nn.get(i))&&fp(r,i),a=a.createElement("link"),rt(a);var o=a;o._p=new Promise(function(s,l){o.onload=s,o.onerror=
l}),pt(a,"link",r),n.instance=a}e.stylesheets===null&&(e.stylesheets=new Map),e.stylesheets.set(n,t),(t=n.state.preload)&&(n.state.loading&3)===0&&(e.count++,n=Yl.bind(e),t.addEventListener("load",n),
t.addEventListener("error",n))}}var rx=0;function U_(e,t){return e.stylesheets&&e.count===0&&ix(e,e.stylesheets),0<e.count||0<e.imgCount?function(n){var r=setTimeout(function(){if(e.stylesheets&&ix(e,
e.stylesheets),e.unsuspend){var a=e.unsuspend;e.unsuspend=null,a()}},6e4+t);0<e.imgBytes&&rx===0&&(rx=62500*n_());var i=setTimeout(function(){if(e.waitingForImages=!1,e.count===0&&(e.stylesheets&&ix(e,
e.stylesheets),e.unsuspend)){var a=e.unsuspend;e.unsuspend=null,a()}},(e.imgBytes>rx?50:800)+t);return e.unsuspend=n,function(){e.unsuspend=null,clearTimeout(r),clearTimeout(i)}}:null}function JE(e){if(e.
count===0&&(e.imgCount===0||!e.waitingForImages)){if(e.stylesheets)ix(e,e.stylesheets);else if(e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}}}function Yl(){this.count--,JE(this)}function P_(){this.
imgCount--,JE(this)}var qx=null;function ix(e,t){e.stylesheets=null,e.unsuspend!==null&&(e.count++,qx=new Map,t.forEach(B_,e),qx=null,Yl.call(e))}function B_(e,t){if(!(t.state.loading&4)){var n=qx.get(
e);if(n)var r=n.get(null);else{n=new Map,qx.set(e,n);for(var i=e.querySelectorAll("link[data-precedence],style[data-precedence]"),a=0;a<i.length;a++){var o=i[a];(o.nodeName==="LINK"||o.getAttribute("m\
edia")!=="not all")&&(n.set(o.dataset.precedence,o),r=o)}r&&n.set(null,r)}i=t.instance,o=i.getAttribute("data-precedence"),a=n.get(o)||r,a===r&&n.set(null,i),n.set(o,i),this.count++,r=Yl.bind(this),i.
addEventListener("load",r),i.addEventListener("error",r),a?a.parentNode.insertBefore(i,a.nextSibling):(e=e.nodeType===9?e.head:e,e.insertBefore(i,e.firstChild)),t.state.loading|=4}}var Wo={$$typeof:sr,
Provider:null,Consumer:null,_currentValue:fa,_currentValue2:fa,_threadCount:0};function H_(e,t,n,r,i,a,o,s,l){this.tag=1,this.containerInfo=e,this.pingCache=this.current=this.pendingChildren=null,this.
timeoutHandle=-1,this.callbackNode=this.next=this.pendingContext=this.context=this.cancelPendingCommit=null,this.callbackPriority=0,this.expirationTimes=Ld(-1),this.entangledLanes=this.shellSuspendCounter=
this.errorRecoveryDisabledLanes=this.expiredLanes=this.warmLanes=this.pingedLanes=this.suspendedLanes=this.pendingLanes=0,this.entanglements=Ld(0),this.hiddenUpdates=Ld(null),this.identifierPrefix=r,this.
onUncaughtError=i,this.onCaughtError=a,this.onRecoverableError=o,this.pooledCache=null,this.pooledCacheLanes=0,this.formState=l,this.transitionTypes=null,this.incompleteTransitions=new Map}function WE(e,t,n,r,i,a,o,s,l,u,c,x){
return e=new H_(e,t,n,o,l,u,c,x,s),t=1,a===!0&&(t|=24),a=Yt(3,null,null,t),e.current=a,a.stateNode=e,t=q1(),t.refCount++,e.pooledCache=t,t.refCount++,a.memoizedState={element:r,isDehydrated:n,cache:t},
I1(a),e}function ew(e){return e?(e=_o,e):_o}function tw(e,t,n,r,i,a){i=ew(i),r.context===null?r.context=i:r.pendingContext=i,r=Ei(t),r.payload={element:n},a=a===void 0?null:a,a!==null&&(r.callback=a),
n=wi(e,r,t),n!==null&&($t(n,e,t),Ml(n,e,t))}function Wv(e,t){if(e=e.memoizedState,e!==null&&e.dehydrated!==null){var n=e.retryLane;e.retryLane=n!==0&&n<t?n:t}}function mp(e,t){Wv(e,t),(e=e.alternate)&&
Wv(e,t)}function nw(e){if(e.tag===13||e.tag===31){var t=Na(e,67108864);t!==null&&$t(t,e,67108864),mp(e,67108864)}}function e2(e){if(e.tag===13||e.tag===31){var t=fn();t=S1(t);var n=Na(e,t);n!==null&&$t(
n,e,t),mp(e,t)}}var es=!0;function G_(e,t,n,r){var i=X.T;X.T=null;var a=fe.p;try{fe.p=2,pp(e,t,n,r)}finally{fe.p=a,X.T=i}}function F_(e,t,n,r){var i=X.T;X.T=null;var a=fe.p;try{fe.p=8,pp(e,t,n,r)}finally{
fe.p=a,X.T=i}}function pp(e,t,n,r){if(es){var i=h1(r);if(i===null)rm(e,t,r,Lx,n),t2(e,r);else if(V_(i,e,t,n,r))r.stopPropagation();else if(t2(e,r),t&4&&-1<j_.indexOf(e)){for(;i!==null;){var a=rs(i);if(a!==
null)switch(a.tag){case 3:if(a=a.stateNode,a.current.memoizedState.isDehydrated){var o=sa(a.pendingLanes);if(o!==0){var s=a;for(s.pendingLanes|=2,s.entangledLanes|=2;o;){var l=1<<31-xn(o);s.entanglements[1]|=
l,o&=~l}pr(a),(xe&6)===0&&(Nx=un()+500,iu(0,!1))}}break;case 31:case 13:s=Na(a,2),s!==null&&$t(s,a,2),Qx(),mp(a,2)}if(a=h1(r),a===null&&rm(e,t,r,Lx,n),a===i)break;i=a}i!==null&&r.stopPropagation()}else
rm(e,t,r,null,n)}}function h1(e){return e=M1(e),hp(e)}var Lx=null;function hp(e){if(Lx=null,e=ca(e),e!==null){var t=Kl(e);if(t===null)e=null;else{var n=t.tag;if(n===13){if(e=s2(t),e!==null)return e;e=
null}else if(n===31){if(e=l2(t),e!==null)return e;e=null}else if(n===3){if(t.stateNode.current.memoizedState.isDehydrated)return t.tag===3?t.stateNode.containerInfo:null;e=null}else t!==e&&(e=null)}}return Lx=
e,null}function rw(e){switch(e){case"beforetoggle":case"cancel":case"click":case"close":case"contextmenu":case"copy":case"cut":case"auxclick":case"dblclick":case"dragend":case"dragstart":case"drop":case"\
focusin":case"focusout":case"input":case"invalid":case"keydown":case"keypress":case"keyup":case"mousedown":case"mouseup":case"paste":case"pause":case"play":case"pointercancel":case"pointerdown":case"p\
ointerup":case"ratechange":case"reset":case"seeked":case"submit":case"toggle":case"touchcancel":case"touchend":case"touchstart":case"volumechange":case"change":case"selectionchange":case"textInput":case"\
compositionstart":case"compositionend":case"compositionupdate":case"beforeblur":case"afterblur":case"beforeinput":case"blur":case"fullscreenchange":case"fullscreenerror":case"focus":case"hashchange":case"\
popstate":case"select":case"selectstart":return 2;case"drag":case"dragenter":case"dragexit":case"dragleave":case"dragover":case"mousemove":case"mouseout":case"mouseover":case"pointermove":case"pointer\
out":case"pointerover":case"resize":case"scroll":case"touchmove":case"wheel":case"mouseenter":case"mouseleave":case"pointerenter":case"pointerleave":return 8;case"message":switch(i3()){case m2:return 2;case p2:
return 8;case ux:case a3:return 32;case h2:return 268435456;default:return 32}default:return 32}}var g1=!1,ki=null,Ni=null,_i=null,$l=new Map,Xl=new Map,di=[],j_="mousedown mouseup touchcancel touchen\
d touchstart auxclick dblclick pointercancel pointerdown pointerup dragend dragstart drop compositionend compositionstart keydown keypress keyup input textInput copy cut paste click change contextmenu\
 reset".split(" ");function t2(e,t){switch(e){case"focusin":case"focusout":ki=null;break;case"dragenter":case"dragleave":Ni=null;break;case"mouseover":case"mouseout":_i=null;break;case"pointerover":case"\
pointerout":$l.delete(t.pointerId);break;case"gotpointercapture":case"lostpointercapture":Xl.delete(t.pointerId)}}function dl(e,t,n,r,i,a){return e===null||e.nativeEvent!==a?(e={blockedOn:t,domEventName:n,
eventSystemFlags:r,nativeEvent:a,targetContainers:[i]},t!==null&&(t=rs(t),t!==null&&nw(t)),e):(e.eventSystemFlags|=r,t=e.targetContainers,i!==null&&t.indexOf(i)===-1&&t.push(i),e)}function V_(e,t,n,r,i){
switch(t){case"focusin":return ki=dl(ki,e,t,n,r,i),!0;case"dragenter":return Ni=dl(Ni,e,t,n,r,i),!0;case"mouseover":return _i=dl(_i,e,t,n,r,i),!0;case"pointerover":var a=i.pointerId;return $l.set(a,dl(
$l.get(a)||null,e,t,n,r,i)),!0;case"gotpointercapture":return a=i.pointerId,Xl.set(a,dl(Xl.get(a)||null,e,t,n,r,i)),!0}return!1}function iw(e){var t=ca(e.target);if(t!==null){var n=Kl(t);if(n!==null){
if(t=n.tag,t===13){if(t=s2(n),t!==null){e.blockedOn=t,ky(e.priority,function(){e2(n)});return}}else if(t===31){if(t=l2(n),t!==null){e.blockedOn=t,ky(e.priority,function(){e2(n)});return}}else if(t===3&&
n.stateNode.current.memoizedState.isDehydrated){e.blockedOn=n.tag===3?n.stateNode.containerInfo:null;return}}}e.blockedOn=null}function ax(e){if(e.blockedOn!==null)return!1;for(var t=e.targetContainers;0<
t.length;){var n=h1(e.nativeEvent);if(n===null){n=e.nativeEvent;var r=new n.constructor(n.type,n);vm=r,n.target.dispatchEvent(r),vm=null}else return t=rs(n),t!==null&&nw(t),e.blockedOn=n,!1;t.shift()}
return!0}function n2(e,t,n){ax(e)&&n.delete(t)}function Y_(){g1=!1,ki!==null&&ax(ki)&&(ki=null),Ni!==null&&ax(Ni)&&(Ni=null),_i!==null&&ax(_i)&&(_i=null),$l.forEach(n2),Xl.forEach(n2)}function Pc(e,t){
e.blockedOn===t&&(e.blockedOn=null,g1||(g1=!0,Je.unstable_scheduleCallback(Je.unstable_NormalPriority,Y_)))}var Bc=null;function r2(e){Bc!==e&&(Bc=e,Je.unstable_scheduleCallback(Je.unstable_NormalPriority,
function(){Bc===e&&(Bc=null);for(var t=0;t<e.length;t+=3){var n=e[t],r=e[t+1],i=e[t+2];if(typeof r!="function"){if(hp(r||n)===null)continue;break}var a=rs(n);a!==null&&(e.splice(t,3),t-=3,Im(a,{pending:!0,
data:i,method:n.method,action:r},r,i))}}))}function ts(e){function t(l){return Pc(l,e)}ki!==null&&Pc(ki,e),Ni!==null&&Pc(Ni,e),_i!==null&&Pc(_i,e),$l.forEach(t),Xl.forEach(t);for(var n=0;n<di.length;n++){
var r=di[n];r.blockedOn===e&&(r.blockedOn=null)}for(;0<di.length&&(n=di[0],n.blockedOn===null);)iw(n),n.blockedOn===null&&di.shift();if(n=(e.ownerDocument||e).$$reactFormReplay,n!=null)for(r=0;r<n.length;r+=
3){var i=n[r],a=n[r+1],o=i[Kt]||null;if(typeof a=="function")o||r2(n);else if(o){var s=null;if(a&&a.hasAttribute("formAction")){if(i=a,o=a[Kt]||null)s=o.formAction;else if(hp(i)!==null)continue}else s=
o.action;typeof s=="function"?n[r+1]=s:(n.splice(r,3),r-=3),r2(n)}}}function aw(){function e(a){a.canIntercept&&a.info==="react-transition"&&a.intercept({handler:function(){return new Promise(function(o){
return i=o})},focusReset:"manual",scroll:"manual"})}function t(){i!==null&&(i(),i=null),r||setTimeout(n,20)}function n(){if(!r&&!navigation.transition){var a=navigation.currentEntry;a&&a.url!=null&&navigation.
navigate(a.url,{state:a.getState(),info:"react-transition",history:"replace"})}}if(typeof navigation=="object"){var r=!1,i=null;return navigation.addEventListener("navigate",e),navigation.addEventListener(
"navigatesuccess",t),navigation.addEventListener("navigateerror",t),setTimeout(n,100),function(){r=!0,navigation.removeEventListener("navigate",e),navigation.removeEventListener("navigatesuccess",t),navigation.
removeEventListener("navigateerror",t),i!==null&&(i(),i=null)}}}function gp(e){this._internalRoot=e}Wx.prototype.render=gp.prototype.render=function(e){var t=this._internalRoot;if(t===null)throw Error(
_(409));var n=t.current,r=fn();tw(n,r,e,t,null,null)};Wx.prototype.unmount=gp.prototype.unmount=function(){var e=this._internalRoot;if(e!==null){this._internalRoot=null;var t=e.containerInfo;tw(e.current,
2,null,e,null,null),Qx(),t[ns]=null}};function Wx(e){this._internalRoot=e}Wx.prototype.unstable_scheduleHydration=function(e){if(e){var t=E2();e={blockedOn:null,target:e,priority:t};for(var n=0;n<di.length&&
t!==0&&t<di[n].priority;n++);di.splice(n,0,e),n===0&&iw(e)}};var i2=a2.version;if(i2!=="19.3.1")throw Error(_(527,i2,"19.3.1"));fe.findDOMNode=function(e){var t=e._reactInternals;if(t===void 0)throw typeof e.
render=="function"?Error(_(188)):(e=Object.keys(e).join(","),Error(_(268,e)));return e=$N(t),e=e!==null?u2(e):null,e=e===null?null:e.stateNode,e};var $_={bundleType:0,version:"19.3.1",rendererPackageName:"\
react-dom",currentDispatcherRef:X,reconcilerVersion:"19.3.1"};if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<"u"&&(ml=__REACT_DEVTOOLS_GLOBAL_HOOK__,!ml.isDisabled&&ml.supportsFiber))try{Ql=ml.inject($_),cn=
ml}catch{}var ml;ef.createRoot=function(e,t){if(!o2(e))throw Error(_(299));var n=!1,r="",i=PS,a=BS,o=HS;return t!=null&&(t.unstable_strictMode===!0&&(n=!0),t.identifierPrefix!==void 0&&(r=t.identifierPrefix),
t.onUncaughtError!==void 0&&(i=t.onUncaughtError),t.onCaughtError!==void 0&&(a=t.onCaughtError),t.onRecoverableError!==void 0&&(o=t.onRecoverableError)),t=WE(e,1,!1,null,null,n,r,null,i,a,o,aw),e[ns]=
t.current,lp(e),new gp(t)};ef.hydrateRoot=function(e,t,n){if(!o2(e))throw Error(_(299));var r=!1,i="",a=PS,o=BS,s=HS,l=null;return n!=null&&(n.unstable_strictMode===!0&&(r=!0),n.identifierPrefix!==void 0&&
(i=n.identifierPrefix),n.onUncaughtError!==void 0&&(a=n.onUncaughtError),n.onCaughtError!==void 0&&(o=n.onCaughtError),n.onRecoverableError!==void 0&&(s=n.onRecoverableError),n.formState!==void 0&&(l=
n.formState)),t=WE(e,1,!0,t,n??null,r,i,l,a,o,s,aw),t.context=ew(null),n=t.current,r=fn(),r=S1(r),i=Ei(r),i.callback=null,wi(n,i,r),n=r,t.current.lanes=n,Jl(t,n),pr(t),e[ns]=t.current,lp(e),new Wx(t)};
ef.version="19.3.1"});var uw=Dn((a6,lw)=>{"use strict";function sw(){if(!(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__>"u"||typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE!="function"))try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(sw)}catch(e){
console.error(e)}}sw(),lw.exports=ow()});var MM=Dn(o0=>{"use strict";var lO=Symbol.for("react.transitional.element"),uO=Symbol.for("react.fragment");function wM(e,t,n){var r=null;if(n!==void 0&&(r=""+n),t.key!==void 0&&(r=""+t.key),"key"in t){
n={};for(var i in t)i!=="key"&&(n[i]=t[i])}else n=t;return t=n.ref,{$$typeof:lO,type:e,key:r,ref:t!==void 0?t:null,props:n}}o0.Fragment=uO;o0.jsx=wM;o0.jsxs=wM});var P=Dn((Y7,TM)=>{"use strict";TM.exports=MM()});var XC=Dn((CQ,$C)=>{"use strict";var Q0=Object.prototype.hasOwnProperty,YC=Object.prototype.toString,BC=Object.defineProperty,HC=Object.getOwnPropertyDescriptor,GC=function(t){return typeof Array.isArray==
"function"?Array.isArray(t):YC.call(t)==="[object Array]"},FC=function(t){if(!t||YC.call(t)!=="[object Object]")return!1;var n=Q0.call(t,"constructor"),r=t.constructor&&t.constructor.prototype&&Q0.call(
t.constructor.prototype,"isPrototypeOf");if(t.constructor&&!n&&!r)return!1;var i;for(i in t);return typeof i>"u"||Q0.call(t,i)},jC=function(t,n){BC&&n.name==="__proto__"?BC(t,n.name,{enumerable:!0,configurable:!0,
value:n.newValue,writable:!0}):t[n.name]=n.newValue},VC=function(t,n){if(n==="__proto__")if(Q0.call(t,n)){if(HC)return HC(t,n).value}else return;return t[n]};$C.exports=function e(){var t,n,r,i,a,o,s=arguments[0],
l=1,u=arguments.length,c=!1;for(typeof s=="boolean"&&(c=s,s=arguments[1]||{},l=2),(s==null||typeof s!="object"&&typeof s!="function")&&(s={});l<u;++l)if(t=arguments[l],t!=null)for(n in t)r=VC(s,n),i=VC(
t,n),s!==i&&(c&&i&&(FC(i)||(a=GC(i)))?(a?(a=!1,o=r&&GC(r)?r:[]):o=r&&FC(r)?r:{},jC(s,{name:n,newValue:e(c,o,i)})):typeof i<"u"&&jC(s,{name:n,newValue:i}));return s}});var cd=A(V(),1),uN=A(uw(),1);var su=location.pathname.startsWith("/chat/");async function cw(e,t){let n=await fetch(e,t&&{method:"POST",body:JSON.stringify(t)});if(!n.ok)throw new Error(await n.text());return await n.json()}async function bp(e){
let t=await cw("/cluster");return sessionStorage.setItem("user",e),{user:e,options:{...t,token:async()=>(await cw("/token",{user:e})).token,platform:"web"}}}function yp(){return new URLSearchParams(location.
hash.slice(1)).has("token")}async function xw(){if(yp()&&(sessionStorage.setItem("link",location.hash.slice(1)),history.replaceState(null,"",location.pathname)),!su){let r=sessionStorage.getItem("user");
return r?bp(r):void 0}let{app:e,user:t,token:n}=Object.fromEntries(new URLSearchParams(sessionStorage.getItem("link")??""));return e&&t&&n?{user:t,options:{app:e,token:n,servers:[location.origin],platform:"\
web"}}:void 0}function fw(){sessionStorage.removeItem("user"),sessionStorage.removeItem("link"),location.replace(location.pathname)}function us(e){let t=!1,n=[];for(let r=0;r<e.length;r++){let i=e.charAt(r);switch(i){case"_":t=!0;break;case"0":case"1":case"2":case"3":case"4":case"5":case"6":case"7":case"8":case"9":n.push(i),t=!1;break;default:
t&&(t=!1,i=i.toUpperCase()),n.push(i);break}}return n.join("")}var X_=new Set(["constructor","toString","toJSON","valueOf"]);function cs(e){return X_.has(e)?e+"$":e}function mw(){let e=0,t=0;for(let r=0;r<28;r+=7){let i=this.buf[this.pos++];if(e|=(i&127)<<r,(i&128)==0)return this.assertBounds(),[e,t]}let n=this.buf[this.pos++];if(e|=(n&15)<<28,t=(n&112)>>4,(n&128)==
0)return this.assertBounds(),[e,t];for(let r=3;r<=31;r+=7){let i=this.buf[this.pos++];if(t|=(i&127)<<r,(i&128)==0)return this.assertBounds(),[e,t]}throw new Error("invalid varint")}function nf(e,t,n){
for(let a=0;a<28;a=a+7){let o=e>>>a,s=!(!(o>>>7)&&t==0),l=(s?o|128:o)&255;if(n.push(l),!s)return}let r=e>>>28&15|(t&7)<<4,i=t>>3!=0;if(n.push((i?r|128:r)&255),!!i){for(let a=3;a<31;a=a+7){let o=t>>>a,
s=!!(o>>>7),l=(s?o|128:o)&255;if(n.push(l),!s)return}n.push(t>>>31&1)}}var tf=4294967296;function vp(e){let t=e[0]==="-";t&&(e=e.slice(1));let n=1e6,r=0,i=0;function a(o,s){let l=Number(e.slice(o,s));
i*=n,r=r*n+l,r>=tf&&(i=i+(r/tf|0),r=r%tf)}return a(-24,-18),a(-18,-12),a(-12,-6),a(-6),t?hw(r,i):Ep(r,i)}function pw(e,t){let n=Ep(e,t),r=n.hi&2147483648;r&&(n=hw(n.lo,n.hi));let i=Sp(n.lo,n.hi);return r?
"-"+i:i}function Sp(e,t){if({lo:e,hi:t}=K_(e,t),t<=2097151)return String(tf*t+e);let n=e&16777215,r=(e>>>24|t<<8)&16777215,i=t>>16&65535,a=n+r*6777216+i*6710656,o=r+i*8147497,s=i*2,l=1e7;return a>=l&&
(o+=Math.floor(a/l),a%=l),o>=l&&(s+=Math.floor(o/l),o%=l),s.toString()+dw(o)+dw(a)}function K_(e,t){return{lo:e>>>0,hi:t>>>0}}function Ep(e,t){return{lo:e|0,hi:t|0}}function hw(e,t){return t=~t,e?e=~e+
1:t+=1,Ep(e,t)}var dw=e=>{let t=String(e);return"0000000".slice(t.length)+t};function lu(e,t){if(e>=0){for(;e>127;)t.push(e&127|128),e=e>>>7;t.push(e)}else{for(let n=0;n<9;n++)t.push(e&127|128),e=e>>7;
t.push(1)}}function gw(){let e=this.buf[this.pos++],t=e&127;if((e&128)==0)return this.assertBounds(),t;if(e=this.buf[this.pos++],t|=(e&127)<<7,(e&128)==0)return this.assertBounds(),t;if(e=this.buf[this.
pos++],t|=(e&127)<<14,(e&128)==0)return this.assertBounds(),t;if(e=this.buf[this.pos++],t|=(e&127)<<21,(e&128)==0)return this.assertBounds(),t;e=this.buf[this.pos++],t|=(e&15)<<28;for(let n=5;(e&128)!==
0&&n<10;n++)e=this.buf[this.pos++];if((e&128)!=0)throw new Error("invalid varint");return this.assertBounds(),t>>>0}var Te=Q_();function Q_(){let e=new DataView(new ArrayBuffer(8));if(typeof BigInt=="function"&&typeof e.getBigInt64=="function"&&typeof e.getBigUint64=="function"&&typeof e.setBigInt64=="function"&&typeof e.
setBigUint64=="function"&&(!!globalThis.Deno||!!globalThis.Bun||typeof process!="object"||typeof process.env!="object"||process.env.BUF_BIGINT_DISABLE!=="1")){let n=BigInt("-9223372036854775808"),r=BigInt(
"9223372036854775807"),i=BigInt("0"),a=BigInt("18446744073709551615");return{zero:BigInt(0),supported:!0,parse(o){let s=typeof o=="bigint"?o:BigInt(o);if(s>r||s<n)throw new Error(`invalid int64: ${o}`);
return s},uParse(o){let s=typeof o=="bigint"?o:BigInt(o);if(s>a||s<i)throw new Error(`invalid uint64: ${o}`);return s},enc(o){return e.setBigInt64(0,this.parse(o),!0),{lo:e.getInt32(0,!0),hi:e.getInt32(
4,!0)}},uEnc(o){return e.setBigInt64(0,this.uParse(o),!0),{lo:e.getInt32(0,!0),hi:e.getInt32(4,!0)}},dec(o,s){return e.setInt32(0,o,!0),e.setInt32(4,s,!0),e.getBigInt64(0,!0)},uDec(o,s){return e.setInt32(
0,o,!0),e.setInt32(4,s,!0),e.getBigUint64(0,!0)}}}return{zero:"0",supported:!1,parse(n){return typeof n!="string"&&(n=n.toString()),bw(n),n},uParse(n){return typeof n!="string"&&(n=n.toString()),yw(n),
n},enc(n){return typeof n!="string"&&(n=n.toString()),bw(n),vp(n)},uEnc(n){return typeof n!="string"&&(n=n.toString()),yw(n),vp(n)},dec(n,r){return pw(n,r)},uDec(n,r){return Sp(n,r)}}}function bw(e){if(!/^-?[0-9]+$/.
test(e))throw new Error("invalid int64: "+e)}function yw(e){if(!/^[0-9]+$/.test(e))throw new Error("invalid uint64: "+e)}var T;(function(e){e[e.DOUBLE=1]="DOUBLE",e[e.FLOAT=2]="FLOAT",e[e.INT64=3]="INT64",e[e.UINT64=4]="UINT64",e[e.INT32=5]="INT32",e[e.FIXED64=6]="FIXED64",e[e.FIXED32=7]="FIXED32",e[e.BOOL=8]="BOOL",e[e.
STRING=9]="STRING",e[e.BYTES=12]="BYTES",e[e.UINT32=13]="UINT32",e[e.SFIXED32=15]="SFIXED32",e[e.SFIXED64=16]="SFIXED64",e[e.SINT32=17]="SINT32",e[e.SINT64=18]="SINT64"})(T||(T={}));function Xr(e,t){switch(e){case T.STRING:return"";case T.BOOL:return!1;case T.DOUBLE:case T.FLOAT:return 0;case T.INT64:case T.UINT64:case T.SFIXED64:case T.FIXED64:case T.SINT64:return t?"0":Te.zero;case T.
BYTES:return new Uint8Array(0);default:return 0}}function vw(e,t){switch(e){case T.BOOL:return t===!1;case T.STRING:return t==="";case T.BYTES:return t instanceof Uint8Array&&!t.byteLength;case T.DOUBLE:case T.
FLOAT:return Object.is(t,0);default:return t==0}}var Sw=2,Gn=Symbol.for("reflect unsafe local");function rf(e,t){let n=e[t.localName].case;return n===void 0?n:t.fields.find(r=>r.localName===n)}function Ew(e,t){let n=t.localName;if(t.oneof)return e[t.
oneof.localName].case===n;if(t.presence!=Sw)return e[n]!==void 0&&Object.prototype.hasOwnProperty.call(e,n);switch(t.fieldKind){case"list":return e[n].length>0;case"map":return Object.keys(e[n]).length>
0;case"scalar":return!vw(t.scalar,e[n]);case"enum":return e[n]!==t.enum.values[0].number}throw new Error("message field with implicit presence")}function Ra(e,t){return Object.prototype.hasOwnProperty.
call(e,t)&&e[t]!==void 0}function af(e,t){if(t.oneof){let n=e[t.oneof.localName];return n.case===t.localName?n.value:void 0}return e[t.localName]}function of(e,t,n){t.oneof?e[t.oneof.localName]={case:t.
localName,value:n}:e[t.localName]=n}function ww(e,t){let n=t.localName;if(t.oneof){let r=t.oneof.localName;e[r].case===n&&(e[r]={case:void 0})}else if(t.presence!=Sw)delete e[n];else switch(t.fieldKind){case"\
map":e[n]={};break;case"list":e[n]=[];break;case"enum":e[n]=t.enum.values[0].number;break;case"scalar":e[n]=Xr(t.scalar,t.longAsString);break}}function uu(e){for(let t of e.field)Ra(t,"jsonName")||(t.jsonName=us(t.name));e.nestedType.forEach(uu)}function Mw(e,t){let n=e.values.find(r=>r.name===t);if(!n)throw new Error(`cannot parse ${e} default value: ${t}`);return n.number}function Tw(e,t){switch(e){case T.STRING:return t;case T.BYTES:{let n=Z_(
t);if(n===!1)throw new Error(`cannot parse ${T[e]} default value: ${t}`);return n}case T.INT64:case T.SFIXED64:case T.SINT64:return Te.parse(t);case T.UINT64:case T.FIXED64:return Te.uParse(t);case T.
DOUBLE:case T.FLOAT:switch(t){case"inf":return Number.POSITIVE_INFINITY;case"-inf":return Number.NEGATIVE_INFINITY;case"nan":return Number.NaN;default:return parseFloat(t)}case T.BOOL:return t==="true";case T.
INT32:case T.UINT32:case T.SINT32:case T.FIXED32:case T.SFIXED32:return parseInt(t,10)}}function Z_(e){let t=[],n={tail:e,c:"",next(){return this.tail.length==0?!1:(this.c=this.tail[0],this.tail=this.
tail.substring(1),!0)},take(r){if(this.tail.length>=r){let i=this.tail.substring(0,r);return this.tail=this.tail.substring(r),i}return!1}};for(;n.next();)switch(n.c){case"\\":if(n.next())switch(n.c){case"\
\\":t.push(n.c.charCodeAt(0));break;case"b":t.push(8);break;case"f":t.push(12);break;case"n":t.push(10);break;case"r":t.push(13);break;case"t":t.push(9);break;case"v":t.push(11);break;case"0":case"1":case"\
2":case"3":case"4":case"5":case"6":case"7":{let r=n.c,i=n.take(2);if(i===!1)return!1;let a=parseInt(r+i,8);if(Number.isNaN(a))return!1;t.push(a);break}case"x":{let r=n.c,i=n.take(2);if(i===!1)return!1;
let a=parseInt(r+i,16);if(Number.isNaN(a))return!1;t.push(a);break}case"u":{let r=n.c,i=n.take(4);if(i===!1)return!1;let a=parseInt(r+i,16);if(Number.isNaN(a))return!1;let o=new Uint8Array(4);new DataView(
o.buffer).setInt32(0,a,!0),t.push(o[0],o[1],o[2],o[3]);break}case"U":{let r=n.c,i=n.take(8);if(i===!1)return!1;let a=Te.uEnc(r+i),o=new Uint8Array(8),s=new DataView(o.buffer);s.setInt32(0,a.lo,!0),s.setInt32(
4,a.hi,!0),t.push(o[0],o[1],o[2],o[3],o[4],o[5],o[6],o[7]);break}}break;default:t.push(n.c.charCodeAt(0))}return new Uint8Array(t)}function*sf(e){switch(e.kind){case"file":for(let t of e.messages)yield t,yield*sf(t);yield*e.enums,yield*e.services,yield*e.extensions;break;case"message":for(let t of e.nestedMessages)yield t,yield*sf(
t);yield*e.nestedEnums,yield*e.nestedExtensions;break}}function lf(...e){let t=J_();if(!e.length)return t;if("$typeName"in e[0]&&e[0].$typeName=="google.protobuf.FileDescriptorSet"){for(let n of e[0].file)_w(n,t);return t}if("$typeName"in e[0]){let a=function(o){
let s=[];for(let l of o.dependency){if(t.getFile(l)!=null||i.has(l))continue;let u=r(l);if(!u)throw new Error(`Unable to resolve ${l}, imported by ${o.name}`);"kind"in u?t.addFile(u,!1,!0):(i.add(u.name),
s.push(u))}return s.concat(...s.map(a))},n=e[0],r=e[1],i=new Set;for(let o of[n,...a(n)].reverse())_w(o,t)}else for(let n of e)for(let r of n.files)t.addFile(r);return t}function J_(){let e=new Map,t=new Map,
n=new Map;return{kind:"registry",types:e,extendees:t,[Symbol.iterator](){return e.values()},get files(){return n.values()},addFile(r,i,a){if(n.set(r.proto.name,r),!i)for(let o of sf(r))this.add(o);if(a)
for(let o of r.dependencies)this.addFile(o,i,a)},add(r){if(r.kind=="extension"){let i=t.get(r.extendee.typeName);i||t.set(r.extendee.typeName,i=new Map),i.set(r.number,r)}e.set(r.typeName,r)},get(r){return e.
get(r)},getFile(r){return n.get(r)},getMessage(r){let i=e.get(r);return i?.kind=="message"?i:void 0},getEnum(r){let i=e.get(r);return i?.kind=="enum"?i:void 0},getExtension(r){let i=e.get(r);return i?.
kind=="extension"?i:void 0},getExtensionFor(r,i){var a;return(a=t.get(r.typeName))===null||a===void 0?void 0:a.get(i)},getService(r){let i=e.get(r);return i?.kind=="service"?i:void 0}}}var W_=998,eR=999,tR=9999,nR=9,xu=10,cu=11,rR=12,Cw=14,kp=3,iR=2,kw=1,aR=0,wp=1,Nw=2,oR=3,sR=1,lR=2,uR=1,cR=2;var xR=1001,Aw={998:{fieldPresence:1,enumType:2,repeatedFieldEncoding:2,utf8Validation:3,messageEncoding:1,jsonFormat:2,enforceNamingStyle:2,defaultSymbolVisibility:1},999:{fieldPresence:2,enumType:1,
repeatedFieldEncoding:1,utf8Validation:2,messageEncoding:1,jsonFormat:1,enforceNamingStyle:2,defaultSymbolVisibility:1},1e3:{fieldPresence:1,enumType:1,repeatedFieldEncoding:1,utf8Validation:2,messageEncoding:1,
jsonFormat:1,enforceNamingStyle:2,defaultSymbolVisibility:1},1001:{fieldPresence:1,enumType:1,repeatedFieldEncoding:1,utf8Validation:2,messageEncoding:1,jsonFormat:1,enforceNamingStyle:1,defaultSymbolVisibility:2}};
function _w(e,t){var n,r;let i={kind:"file",proto:e,deprecated:(r=(n=e.options)===null||n===void 0?void 0:n.deprecated)!==null&&r!==void 0?r:!1,edition:pR(e),name:e.name.replace(/\.proto$/,""),dependencies:hR(
e,t),enums:[],messages:[],extensions:[],services:[],toString(){return`file ${e.name}`}},a=new Map,o={get(s){return a.get(s)},add(s){var l;Fn(((l=s.proto.options)===null||l===void 0?void 0:l.mapEntry)===
!0),a.set(s.typeName,s)}};for(let s of e.enumType)Ow(s,i,void 0,t);for(let s of e.messageType)qw(s,i,void 0,t,o);for(let s of e.service)fR(s,i,t);Mp(i,t);for(let s of a.values())Tp(s,t,o);for(let s of i.
messages)Tp(s,t,o),Mp(s,t);t.addFile(i,!0)}function Mp(e,t){switch(e.kind){case"file":for(let n of e.proto.extension){let r=Cp(n,e,t);e.extensions.push(r),t.add(r)}break;case"message":for(let n of e.proto.
extension){let r=Cp(n,e,t);e.nestedExtensions.push(r),t.add(r)}for(let n of e.nestedMessages)Mp(n,t);break}}function Tp(e,t,n){let r=e.proto.oneofDecl.map(a=>mR(a,e)),i=new Set;for(let a of e.proto.field){
let o=yR(a,r),s=Cp(a,e,t,o,n);e.fields.push(s),e.field[s.localName]=s,o===void 0?e.members.push(s):(o.fields.push(s),i.has(o)||(i.add(o),e.members.push(o)))}for(let a of r.filter(o=>i.has(o)))e.oneofs.
push(a);for(let a of e.nestedMessages)Tp(a,t,n)}function Ow(e,t,n,r){var i,a,o,s,l;let u=gR(e.name,e.value),c={kind:"enum",proto:e,deprecated:(a=(i=e.options)===null||i===void 0?void 0:i.deprecated)!==
null&&a!==void 0?a:!1,file:t,parent:n,open:!0,name:e.name,typeName:uf(e,n,t),value:{},values:[],sharedPrefix:u,toString(){return`enum ${this.typeName}`}};c.open=wR(c),r.add(c);for(let x of e.value){let f=x.
name;c.values.push(c.value[x.number]={kind:"enum_value",proto:x,deprecated:(s=(o=x.options)===null||o===void 0?void 0:o.deprecated)!==null&&s!==void 0?s:!1,parent:c,name:f,localName:cs(u==null?f:f.substring(
u.length)),number:x.number,toString(){return`enum value ${c.typeName}.${f}`}})}((l=n?.nestedEnums)!==null&&l!==void 0?l:t.enums).push(c)}function qw(e,t,n,r,i){var a,o,s,l;let u={kind:"message",proto:e,
deprecated:(o=(a=e.options)===null||a===void 0?void 0:a.deprecated)!==null&&o!==void 0?o:!1,file:t,parent:n,name:e.name,typeName:uf(e,n,t),fields:[],field:{},oneofs:[],members:[],nestedEnums:[],nestedMessages:[],
nestedExtensions:[],toString(){return`message ${this.typeName}`}};((s=e.options)===null||s===void 0?void 0:s.mapEntry)===!0?i.add(u):(((l=n?.nestedMessages)!==null&&l!==void 0?l:t.messages).push(u),r.
add(u));for(let c of e.enumType)Ow(c,t,u,r);for(let c of e.nestedType)qw(c,t,u,r,i)}function fR(e,t,n){var r,i;let a={kind:"service",proto:e,deprecated:(i=(r=e.options)===null||r===void 0?void 0:r.deprecated)!==
null&&i!==void 0?i:!1,file:t,name:e.name,typeName:uf(e,void 0,t),methods:[],method:{},toString(){return`service ${this.typeName}`}};t.services.push(a),n.add(a);for(let o of e.method){let s=dR(o,a,n);a.
methods.push(s),a.method[s.localName]=s}}function dR(e,t,n){var r,i,a,o;let s;e.clientStreaming&&e.serverStreaming?s="bidi_streaming":e.clientStreaming?s="client_streaming":e.serverStreaming?s="server\
_streaming":s="unary";let l=n.getMessage(Kr(e.inputType)),u=n.getMessage(Kr(e.outputType));Fn(l,`invalid MethodDescriptorProto: input_type ${e.inputType} not found`),Fn(u,`invalid MethodDescriptorProt\
o: output_type ${e.inputType} not found`);let c=e.name;return{kind:"rpc",proto:e,deprecated:(i=(r=e.options)===null||r===void 0?void 0:r.deprecated)!==null&&i!==void 0?i:!1,parent:t,name:c,localName:cs(
c.length?cs(c[0].toLowerCase()+c.substring(1)):c),methodKind:s,input:l,output:u,idempotency:(o=(a=e.options)===null||a===void 0?void 0:a.idempotencyLevel)!==null&&o!==void 0?o:aR,toString(){return`rpc\
 ${t.typeName}.${c}`}}}function mR(e,t){return{kind:"oneof",proto:e,deprecated:!1,parent:t,fields:[],name:e.name,localName:cs(us(e.name)),toString(){return`oneof ${t.typeName}.${this.name}`}}}function Cp(e,t,n,r,i){
var a,o,s;let l=i===void 0,u={kind:"field",proto:e,deprecated:(o=(a=e.options)===null||a===void 0?void 0:a.deprecated)!==null&&o!==void 0?o:!1,name:e.name,number:e.number,scalar:void 0,message:void 0,
enum:void 0,presence:vR(e,r,l,t),utf8Validation:MR(e,t),listKind:void 0,mapKind:void 0,mapKey:void 0,delimitedEncoding:void 0,packed:void 0,longAsString:!1,getDefaultValue:void 0};if(l){let d=t.kind==
"file"?t:t.file,m=t.kind=="file"?void 0:t,b=uf(e,m,d);u.kind="extension",u.file=d,u.parent=m,u.oneof=void 0,u.typeName=b,u.jsonName=`[${b}]`,u.toString=()=>`extension ${b}`;let v=n.getMessage(Kr(e.extendee));
Fn(v,`invalid FieldDescriptorProto: extendee ${e.extendee} not found`),u.extendee=v}else{let d=t;Fn(d.kind=="message"),u.parent=d,u.oneof=r,u.localName=r?us(e.name):cs(us(e.name)),u.jsonName=e.jsonName,
u.toString=()=>`field ${d.typeName}.${e.name}`}let c=e.label,x=e.type,f=(s=e.options)===null||s===void 0?void 0:s.jstype;if(c===kp){let d=x==cu?i?.get(Kr(e.typeName)):void 0;if(d){u.fieldKind="map";let{
key:m,value:b}=ER(d);return u.mapKey=m.scalar,u.mapKind=b.fieldKind,u.message=b.message,u.delimitedEncoding=!1,u.enum=b.enum,u.scalar=b.scalar,u}switch(u.fieldKind="list",x){case cu:case xu:u.listKind=
"message",u.message=n.getMessage(Kr(e.typeName)),Fn(u.message),u.delimitedEncoding=Rw(e,t);break;case Cw:u.listKind="enum",u.enum=n.getEnum(Kr(e.typeName)),Fn(u.enum);break;default:u.listKind="scalar",
u.scalar=x,u.longAsString=f==kw;break}return u.packed=SR(e,t),u}switch(x){case cu:case xu:u.fieldKind="message",u.message=n.getMessage(Kr(e.typeName)),Fn(u.message,`invalid FieldDescriptorProto: type_\
name ${e.typeName} not found`),u.delimitedEncoding=Rw(e,t),u.getDefaultValue=()=>{};break;case Cw:{let d=n.getEnum(Kr(e.typeName));Fn(d!==void 0,`invalid FieldDescriptorProto: type_name ${e.typeName} \
not found`),u.fieldKind="enum",u.enum=n.getEnum(Kr(e.typeName)),u.getDefaultValue=()=>Ra(e,"defaultValue")?Mw(d,e.defaultValue):void 0;break}default:{u.fieldKind="scalar",u.scalar=x,u.longAsString=f==
kw,u.getDefaultValue=()=>Ra(e,"defaultValue")?Tw(x,e.defaultValue):void 0;break}}return u}function pR(e){switch(e.syntax){case"":case"proto2":return W_;case"proto3":return eR;case"editions":if(e.edition===
tR)return xR;if(e.edition in Aw)return e.edition;throw new Error(`${e.name}: unsupported edition`);default:throw new Error(`${e.name}: unsupported syntax "${e.syntax}"`)}}function hR(e,t){return e.dependency.
map(n=>{let r=t.getFile(n);if(!r)throw new Error(`Cannot find ${n}, imported by ${e.name}`);return r})}function gR(e,t){let n=bR(e)+"_";for(let r of t){if(!r.name.toLowerCase().startsWith(n))return;let i=r.
name.substring(n.length);if(i.length==0||/^\d/.test(i))return}return n}function bR(e){return(e.substring(0,1)+e.substring(1).replace(/[A-Z]/g,t=>"_"+t)).toLowerCase()}function uf(e,t,n){let r;return t?
r=`${t.typeName}.${e.name}`:n.proto.package.length>0?r=`${n.proto.package}.${e.name}`:r=`${e.name}`,r}function Kr(e){return e.startsWith(".")?e.substring(1):e}function yR(e,t){if(!Ra(e,"oneofIndex")||
e.proto3Optional)return;let n=t[e.oneofIndex];return Fn(n,`invalid FieldDescriptorProto: oneof #${e.oneofIndex} for field #${e.number} not found`),n}function vR(e,t,n,r){if(e.label==iR)return oR;if(e.
label==kp)return Nw;if(t||e.proto3Optional||n)return wp;let i=Aa("fieldPresence",{proto:e,parent:r});return i==Nw&&(e.type==cu||e.type==xu)?wp:i}function SR(e,t){if(e.label!=kp)return!1;switch(e.type){case nR:case rR:case xu:case cu:
return!1}let n=e.options;return n&&Ra(n,"packed")?n.packed:sR==Aa("repeatedFieldEncoding",{proto:e,parent:t})}function ER(e){let t=e.fields.find(r=>r.number===1),n=e.fields.find(r=>r.number===2);return Fn(
t&&t.fieldKind=="scalar"&&t.scalar!=T.BYTES&&t.scalar!=T.FLOAT&&t.scalar!=T.DOUBLE&&n&&n.fieldKind!="list"&&n.fieldKind!="map"),{key:t,value:n}}function wR(e){var t;return uR==Aa("enumType",{proto:e.proto,
parent:(t=e.parent)!==null&&t!==void 0?t:e.file})}function Rw(e,t){return e.type==xu?!0:lR==Aa("messageEncoding",{proto:e,parent:t})}function MR(e,t){return cR==Aa("utf8Validation",{proto:e,parent:t})}
function Aa(e,t){var n,r;let i=(n=t.proto.options)===null||n===void 0?void 0:n.features;if(i){let a=i[e];if(a!=0)return a}if("kind"in t){if(t.kind=="message")return Aa(e,(r=t.parent)!==null&&r!==void 0?
r:t.file);let a=Aw[t.edition];if(!a)throw new Error(`feature default for edition ${t.edition} not found`);return a[e]}return Aa(e,t.parent)}function Fn(e,t){if(!e)throw new Error(t)}function Lw(e){let t=TR(e);return t.messageType.forEach(uu),lf(t,()=>{}).getFile(t.name)}function TR(e){return Object.assign(Object.create({syntax:"",edition:0}),Object.assign(Object.assign({$typeName:"\
google.protobuf.FileDescriptorProto",dependency:[],publicDependency:[],weakDependency:[],optionDependency:[],service:[],extension:[]},e),{messageType:e.messageType.map(Dw),enumType:e.enumType.map(Iw)}))}
function Dw(e){var t,n,r,i,a,o,s,l;return Object.assign(Object.create({visibility:0}),{$typeName:"google.protobuf.DescriptorProto",name:e.name,field:(n=(t=e.field)===null||t===void 0?void 0:t.map(CR))!==
null&&n!==void 0?n:[],extension:[],nestedType:(i=(r=e.nestedType)===null||r===void 0?void 0:r.map(Dw))!==null&&i!==void 0?i:[],enumType:(o=(a=e.enumType)===null||a===void 0?void 0:a.map(Iw))!==null&&o!==
void 0?o:[],extensionRange:(l=(s=e.extensionRange)===null||s===void 0?void 0:s.map(c=>Object.assign({$typeName:"google.protobuf.DescriptorProto.ExtensionRange"},c)))!==null&&l!==void 0?l:[],oneofDecl:[],
reservedRange:[],reservedName:[]})}function CR(e){return Object.assign(Object.create({label:1,typeName:"",extendee:"",defaultValue:"",oneofIndex:0,jsonName:"",proto3Optional:!1}),Object.assign(Object.
assign({$typeName:"google.protobuf.FieldDescriptorProto"},e),{options:e.options?kR(e.options):void 0}))}function kR(e){var t,n,r;return Object.assign(Object.create({ctype:0,packed:!1,jstype:0,lazy:!1,
unverifiedLazy:!1,deprecated:!1,weak:!1,debugRedact:!1,retention:0}),Object.assign(Object.assign({$typeName:"google.protobuf.FieldOptions"},e),{targets:(t=e.targets)!==null&&t!==void 0?t:[],editionDefaults:(r=
(n=e.editionDefaults)===null||n===void 0?void 0:n.map(a=>Object.assign({$typeName:"google.protobuf.FieldOptions.EditionDefault"},a)))!==null&&r!==void 0?r:[],uninterpretedOption:[]}))}function Iw(e){return Object.
assign(Object.create({visibility:0}),{$typeName:"google.protobuf.EnumDescriptorProto",name:e.name,reservedName:[],reservedRange:[],value:e.value.map(n=>Object.assign({$typeName:"google.protobuf.EnumVa\
lueDescriptorProto"},n))})}function Uw(e){let t=_R(),n=e.length*3/4;e[e.length-2]=="="?n-=2:e[e.length-1]=="="&&(n-=1);let r=new Uint8Array(n),i=0,a=0,o,s=0;for(let l=0;l<e.length;l++){if(o=t[e.charCodeAt(l)],o===void 0)switch(e[l]){case"\
=":a=0;case`
`:case"\r":case"	":case" ":continue;default:throw Error("invalid base64 string")}switch(a){case 0:s=o,a=1;break;case 1:r[i++]=s<<2|(o&48)>>4,s=o,a=2;break;case 2:r[i++]=(s&15)<<4|(o&60)>>2,s=o,a=3;break;case 3:
r[i++]=(s&3)<<6|o,a=0;break}}if(a==1)throw Error("invalid base64 string");return r.subarray(0,i)}var cf,zw,xs;function NR(e){return cf||(cf="ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".split(""),zw=cf.slice(0,-2).concat("-","_")),e=="url"?zw:cf}function _R(){if(!xs){xs=[];let e=NR(
"std");for(let t=0;t<e.length;t++)xs[e[t].charCodeAt(0)]=t;xs[45]=e.indexOf("+"),xs[95]=e.indexOf("/")}return xs}function fu(e,t){return e!==null&&typeof e=="object"&&"$typeName"in e&&typeof e.$typeName=="string"?t===void 0?!0:t.typeName===e.$typeName:!1}var hr=class extends Error{constructor(t,n,r="FieldValueInvalidError"){super(n),this.name=r,this.field=()=>t}};function gr(e){return e!==null&&typeof e=="object"&&!Array.isArray(e)}function du(e,t){var n,r,i,a;if(gr(e)&&Gn in e&&"add"in e&&"field"in e&&typeof e.field=="function"){if(t!==void 0){let o=t,s=e.field();return o.listKind==s.listKind&&o.scalar===s.scalar&&((n=o.message)===
null||n===void 0?void 0:n.typeName)===((r=s.message)===null||r===void 0?void 0:r.typeName)&&((i=o.enum)===null||i===void 0?void 0:i.typeName)===((a=s.enum)===null||a===void 0?void 0:a.typeName)}return!0}
return!1}function mu(e,t){var n,r,i,a;if(gr(e)&&Gn in e&&"has"in e&&"field"in e&&typeof e.field=="function"){if(t!==void 0){let o=t,s=e.field();return o.mapKey===s.mapKey&&o.mapKind==s.mapKind&&o.scalar===
s.scalar&&((n=o.message)===null||n===void 0?void 0:n.typeName)===((r=s.message)===null||r===void 0?void 0:r.typeName)&&((i=o.enum)===null||i===void 0?void 0:i.typeName)===((a=s.enum)===null||a===void 0?
void 0:a.typeName)}return!0}return!1}function pu(e,t){return gr(e)&&Gn in e&&"desc"in e&&gr(e.desc)&&e.desc.kind==="message"&&(t===void 0||e.desc.typeName==t.typeName)}var Np=Symbol.for("@bufbuild/protobuf/text-encoding");function hu(){if(globalThis[Np]==null){let e=new globalThis.TextEncoder,t=new globalThis.TextDecoder,n;globalThis[Np]={encodeUtf8(r){return e.encode(r)},decodeUtf8(r,i){return i?(n===void 0&&(n=new globalThis.
TextDecoder("utf-8",{fatal:!0})),n.decode(r)):t.decode(r)},checkUtf8(r){try{return encodeURIComponent(r),!0}catch{return!1}}}}return globalThis[Np]}var qe;(function(e){e[e.Varint=0]="Varint",e[e.Bit64=1]="Bit64",e[e.LengthDelimited=2]="LengthDelimited",e[e.StartGroup=3]="StartGroup",e[e.EndGroup=4]="EndGroup",e[e.Bit32=5]="Bit32"})(qe||(qe={}));var Rp=34028234663852886e22,
Ap=-34028234663852886e22,Op=4294967295,qp=2147483647,Lp=-2147483648,Oa=class{constructor(t=hu().encodeUtf8){this.encodeUtf8=t,this.stack=[],this.chunks=[],this.buf=[]}finish(){this.buf.length&&(this.chunks.
push(new Uint8Array(this.buf)),this.buf=[]);let t=0;for(let i=0;i<this.chunks.length;i++)t+=this.chunks[i].length;let n=new Uint8Array(t),r=0;for(let i=0;i<this.chunks.length;i++)n.set(this.chunks[i],
r),r+=this.chunks[i].length;return this.chunks=[],n}fork(){return this.stack.push({chunks:this.chunks,buf:this.buf}),this.chunks=[],this.buf=[],this}join(){let t=this.finish(),n=this.stack.pop();if(!n)
throw new Error("invalid state, fork stack empty");return this.chunks=n.chunks,this.buf=n.buf,this.uint32(t.byteLength),this.raw(t)}tag(t,n){return this.uint32((t<<3|n)>>>0)}raw(t){return this.buf.length&&
(this.chunks.push(new Uint8Array(this.buf)),this.buf=[]),this.chunks.push(t),this}uint32(t){for(Pw(t);t>127;)this.buf.push(t&127|128),t=t>>>7;return this.buf.push(t),this}int32(t){return _p(t),lu(t,this.
buf),this}bool(t){return this.buf.push(t?1:0),this}bytes(t){return this.uint32(t.byteLength),this.raw(t)}string(t){let n=this.encodeUtf8(t);return this.uint32(n.byteLength),this.raw(n)}float(t){RR(t);
let n=new Uint8Array(4);return new DataView(n.buffer).setFloat32(0,t,!0),this.raw(n)}double(t){let n=new Uint8Array(8);return new DataView(n.buffer).setFloat64(0,t,!0),this.raw(n)}fixed32(t){Pw(t);let n=new Uint8Array(
4);return new DataView(n.buffer).setUint32(0,t,!0),this.raw(n)}sfixed32(t){_p(t);let n=new Uint8Array(4);return new DataView(n.buffer).setInt32(0,t,!0),this.raw(n)}sint32(t){return _p(t),t=(t<<1^t>>31)>>>
0,lu(t,this.buf),this}sfixed64(t){let n=new Uint8Array(8),r=new DataView(n.buffer),i=Te.enc(t);return r.setInt32(0,i.lo,!0),r.setInt32(4,i.hi,!0),this.raw(n)}fixed64(t){let n=new Uint8Array(8),r=new DataView(
n.buffer),i=Te.uEnc(t);return r.setInt32(0,i.lo,!0),r.setInt32(4,i.hi,!0),this.raw(n)}int64(t){let n=Te.enc(t);return nf(n.lo,n.hi,this.buf),this}sint64(t){let n=Te.enc(t),r=n.hi>>31,i=n.lo<<1^r,a=(n.
hi<<1|n.lo>>>31)^r;return nf(i,a,this.buf),this}uint64(t){let n=Te.uEnc(t);return nf(n.lo,n.hi,this.buf),this}},fs=class{constructor(t,n=hu().decodeUtf8){this.decodeUtf8=n,this.varint64=mw,this.uint32=
gw,this.buf=t,this.len=t.length,this.pos=0,this.view=new DataView(t.buffer,t.byteOffset,t.byteLength)}tag(){let t=this.pos,n=this.uint32(),r=this.pos-t;if(r>5||r==5&&this.buf[this.pos-1]>15)throw new Error(
"illegal tag: varint overflows uint32");let i=n>>>3,a=n&7;if(i<=0||a>5)throw new Error("illegal tag: field no "+i+" wire type "+a);return[i,a]}skip(t,n,r=100){let i=this.pos;switch(t){case qe.Varint:for(;this.
buf[this.pos++]&128;);break;case qe.Bit64:this.pos+=4;case qe.Bit32:this.pos+=4;break;case qe.LengthDelimited:let a=this.uint32();this.pos+=a;break;case qe.StartGroup:if(r<=0)throw new Error("maximum \
recursion depth reached");for(;;){let[o,s]=this.tag();if(s===qe.EndGroup){if(n!==void 0&&o!==n)throw new Error("invalid end group tag");break}this.skip(s,o,r-1)}break;default:throw new Error("cant ski\
p wire type "+t)}return this.assertBounds(),this.buf.subarray(i,this.pos)}assertBounds(){if(this.pos>this.len)throw new RangeError("premature EOF")}int32(){return this.uint32()|0}sint32(){let t=this.uint32();
return t>>>1^-(t&1)}int64(){return Te.dec(...this.varint64())}uint64(){return Te.uDec(...this.varint64())}sint64(){let[t,n]=this.varint64(),r=-(t&1);return t=(t>>>1|(n&1)<<31)^r,n=n>>>1^r,Te.dec(t,n)}bool(){
let[t,n]=this.varint64();return t!==0||n!==0}fixed32(){return this.view.getUint32((this.pos+=4)-4,!0)}sfixed32(){return this.view.getInt32((this.pos+=4)-4,!0)}fixed64(){return Te.uDec(this.sfixed32(),
this.sfixed32())}sfixed64(){return Te.dec(this.sfixed32(),this.sfixed32())}float(){return this.view.getFloat32((this.pos+=4)-4,!0)}double(){return this.view.getFloat64((this.pos+=8)-8,!0)}bytes(){let t=this.
uint32(),n=this.pos;return this.pos+=t,this.assertBounds(),this.buf.subarray(n,n+t)}string(t){return this.decodeUtf8(this.bytes(),t)}};function _p(e){if(typeof e=="string")e=Number(e);else if(typeof e!=
"number")throw new Error("invalid int32: "+typeof e);if(!Number.isInteger(e)||e>qp||e<Lp)throw new Error("invalid int32: "+e)}function Pw(e){if(typeof e=="string")e=Number(e);else if(typeof e!="number")
throw new Error("invalid uint32: "+typeof e);if(!Number.isInteger(e)||e>Op||e<0)throw new Error("invalid uint32: "+e)}function RR(e){if(typeof e=="string"){let t=e;if(e=Number(e),Number.isNaN(e)&&t!==
"NaN")throw new Error("invalid float32: "+t)}else if(typeof e!="number")throw new Error("invalid float32: "+typeof e);if(Number.isFinite(e)&&(e>Rp||e<Ap))throw new Error("invalid float32: "+e)}function Bw(e,t){let n=e.fieldKind=="list"?du(t,e):e.fieldKind=="map"?mu(t,e):zp(e,t);if(n===!0)return;let r;switch(e.fieldKind){case"list":r=`expected ${Fw(e)}, got ${ff(t)}`;break;case"map":r=`expec\
ted ${jw(e)}, got ${ff(t)}`;break;default:r=xf(e,t,n)}return new hr(e,r)}function Ip(e,t,n){let r=zp(e,n);if(r!==!0)return new hr(e,`list item #${t+1}: ${xf(e,n,r)}`)}function Hw(e,t,n){let r=Dp(t,e.mapKey);
if(r!==!0)return new hr(e,`invalid map key: ${xf({scalar:e.mapKey},t,r)}`);let i=zp(e,n);if(i!==!0)return new hr(e,`map entry ${ff(t)}: ${xf(e,n,i)}`)}function zp(e,t){return e.scalar!==void 0?Dp(t,e.
scalar):e.enum!==void 0?e.enum.open?Dp(t,T.INT32):e.enum.values.some(n=>n.number===t):pu(t,e.message)}function Dp(e,t){switch(t){case T.DOUBLE:return typeof e=="number";case T.FLOAT:return typeof e!="\
number"?!1:Number.isNaN(e)||!Number.isFinite(e)?!0:e>Rp||e<Ap?`${e.toFixed()} out of range`:!0;case T.INT32:case T.SFIXED32:case T.SINT32:return typeof e!="number"||!Number.isInteger(e)?!1:e>qp||e<Lp?
`${e.toFixed()} out of range`:!0;case T.FIXED32:case T.UINT32:return typeof e!="number"||!Number.isInteger(e)?!1:e>Op||e<0?`${e.toFixed()} out of range`:!0;case T.BOOL:return typeof e=="boolean";case T.
STRING:return typeof e!="string"?!1:hu().checkUtf8(e)||"invalid UTF8";case T.BYTES:return e instanceof Uint8Array;case T.INT64:case T.SFIXED64:case T.SINT64:if(typeof e=="bigint"||typeof e=="number"||
typeof e=="string"&&e.length>0)try{return Te.parse(e),!0}catch{return`${e} out of range`}return!1;case T.FIXED64:case T.UINT64:if(typeof e=="bigint"||typeof e=="number"||typeof e=="string"&&e.length>0)
try{return Te.uParse(e),!0}catch{return`${e} out of range`}return!1}}function xf(e,t,n){return n=typeof n=="string"?`: ${n}`:`, got ${ff(t)}`,e.scalar!==void 0?`expected ${AR(e.scalar)}`+n:e.enum!==void 0?
`expected ${e.enum.toString()}`+n:`expected ${Gw(e.message)}`+n}function ff(e){switch(typeof e){case"object":return e===null?"null":e instanceof Uint8Array?`Uint8Array(${e.length})`:Array.isArray(e)?`\
Array(${e.length})`:du(e)?Fw(e.field()):mu(e)?jw(e.field()):pu(e)?Gw(e.desc):fu(e)?`message ${e.$typeName}`:"object";case"string":return e.length>30?"string":`"${e.split('"').join('\\"')}"`;case"boole\
an":return String(e);case"number":return String(e);case"bigint":return String(e)+"n";default:return typeof e}}function Gw(e){return`ReflectMessage (${e.typeName})`}function Fw(e){switch(e.listKind){case"\
message":return`ReflectList (${e.message.toString()})`;case"enum":return`ReflectList (${e.enum.toString()})`;case"scalar":return`ReflectList (${T[e.scalar]})`}}function jw(e){switch(e.mapKind){case"me\
ssage":return`ReflectMap (${T[e.mapKey]}, ${e.message.toString()})`;case"enum":return`ReflectMap (${T[e.mapKey]}, ${e.enum.toString()})`;case"scalar":return`ReflectMap (${T[e.mapKey]}, ${T[e.scalar]})`}}
function AR(e){switch(e){case T.STRING:return"string";case T.BOOL:return"boolean";case T.INT64:case T.SINT64:case T.SFIXED64:return"bigint (int64)";case T.UINT64:case T.FIXED64:return"bigint (uint64)";case T.
BYTES:return"Uint8Array";case T.DOUBLE:return"number (float64)";case T.FLOAT:return"number (float32)";case T.FIXED32:case T.UINT32:return"number (uint32)";case T.INT32:case T.SFIXED32:case T.SINT32:return"\
number (int32)"}}function Vw(e){return Yw(e.$typeName)}function df(e){let t=e.fields[0];return Yw(e.typeName)&&t!==void 0&&t.fieldKind=="scalar"&&t.name=="value"&&t.number==1}function Yw(e){return e.startsWith("google.protobuf.")&&["DoubleValue","FloatValue","Int64Value","UInt64Value","Int32Value","UInt32Value","BoolValue","StringValue","BytesValue"].includes(e.substring(16))}var OR=999,qR=998,mf=2;function ds(e,t){if(fu(t,e))return t;let n=UR(e);return t!==void 0&&LR(e,n,t),n}function LR(e,t,n){for(let r of e.members){let i=n[r.localName];if(i==null)continue;let a;if(r.kind==
"oneof"){let o=rf(n,r);if(!o)continue;a=o,i=af(n,o)}else a=r;switch(a.fieldKind){case"message":i=Pp(a,i);break;case"scalar":i=Kw(a,i);break;case"list":i=IR(a,i);break;case"map":i=DR(a,i);break}of(t,a,
i)}return t}function Kw(e,t){return e.scalar==T.BYTES?Bp(t):t}function DR(e,t){if(gr(t)){if(e.scalar==T.BYTES)return $w(t,Bp);if(e.mapKind=="message")return $w(t,n=>Pp(e,n))}return t}function IR(e,t){
if(Array.isArray(t)){if(e.scalar==T.BYTES)return t.map(Bp);if(e.listKind=="message")return t.map(n=>Pp(e,n))}return t}function Pp(e,t){if(e.fieldKind=="message"&&!e.oneof&&df(e.message))return Kw(e.message.
fields[0],t);if(gr(t)){if(e.message.typeName=="google.protobuf.Struct"&&e.parent.typeName!=="google.protobuf.Value")return t;if(!fu(t,e.message))return ds(e.message,t)}return t}function Bp(e){return Array.
isArray(e)?new Uint8Array(e):e}function $w(e,t){let n={};for(let r of Object.entries(e))n[r[0]]=t(r[1]);return n}var zR=Symbol(),Xw=new WeakMap;function UR(e){let t;if(PR(e)){let n=Xw.get(e),r,i;if(n)
({prototype:r,members:i}=n);else{r={},i=new Set;for(let a of e.members)a.kind!="oneof"&&(a.fieldKind!="scalar"&&a.fieldKind!="enum"||a.presence!=mf&&(i.add(a),r[a.localName]=Up(a)));Xw.set(e,{prototype:r,
members:i})}t=Object.create(r),t.$typeName=e.typeName;for(let a of e.members)i.has(a)||a.kind=="field"&&(a.fieldKind=="message"||(a.fieldKind=="scalar"||a.fieldKind=="enum")&&a.presence!=mf)||(t[a.localName]=
Up(a))}else{t={$typeName:e.typeName};for(let n of e.members)(n.kind=="oneof"||n.presence==mf)&&(t[n.localName]=Up(n))}return t}function PR(e){switch(e.file.edition){case OR:return!1;case qR:return!0;default:
return e.fields.some(t=>t.presence!=mf&&t.fieldKind!="message"&&!t.oneof)}}function Up(e){if(e.kind=="oneof")return{case:void 0};if(e.fieldKind=="list")return[];if(e.fieldKind=="map")return{};if(e.fieldKind==
"message")return zR;let t=e.getDefaultValue();return t!==void 0?e.fieldKind=="scalar"&&e.longAsString?t.toString():t:e.fieldKind=="scalar"?Xr(e.scalar,e.longAsString):e.enum.values[0].number}var BR=0;function ms(e,t,n=!0){return new hf(e,t,n)}var Qw=new WeakMap,hf=class{get sortedFields(){let t=Qw.get(this.desc);if(t)return t;let n=this.desc.fields.concat().sort((r,i)=>r.number-i.number);
return Qw.set(this.desc,n),n}constructor(t,n,r=!0){this.lists=new Map,this.maps=new Map,this.check=r,this.desc=t,this.message=this[Gn]=n??ds(t),this.fields=t.fields,this.oneofs=t.oneofs,this.members=t.
members}findNumber(t){return this._fieldsByNumber||(this._fieldsByNumber=new Map(this.desc.fields.map(n=>[n.number,n]))),this._fieldsByNumber.get(t)}oneofCase(t){return gu(this.message,t),rf(this.message,
t)}isSet(t){return gu(this.message,t),Ew(this.message,t)}clear(t){gu(this.message,t),ww(this.message,t)}get(t){gu(this.message,t);let n=af(this.message,t);switch(t.fieldKind){case"list":let r=this.lists.
get(t);return(!r||r[Gn]!==n)&&this.lists.set(t,r=new Fp(t,n,this.check)),r;case"map":let i=this.maps.get(t);return(!i||i[Gn]!==n)&&this.maps.set(t,i=new jp(t,n,this.check)),i;case"message":return Yp(t,
n,this.check);case"scalar":return n===void 0?Xr(t.scalar,!1):$p(t,n);case"enum":return n??t.enum.values[0].number}}set(t,n){if(gu(this.message,t),this.check){let i=Bw(t,n);if(i)throw i}let r;t.fieldKind==
"message"?r=Vp(t,n):mu(n)||du(n)?r=n[Gn]:r=Xp(t,n),of(this.message,t,r)}getUnknown(){return this.message.$unknown}setUnknown(t){this.message.$unknown=t}};function gu(e,t){if(t.parent.typeName!==e.$typeName)
throw new hr(t,`cannot use ${t.toString()} with message ${e.$typeName}`,"ForeignFieldError")}var Fp=class{field(){return this._field}get size(){return this._arr.length}constructor(t,n,r){this._field=t,this._arr=this[Gn]=n,this.check=r}get(t){let n=this._arr[t];return n===void 0?void 0:Hp(this.
_field,n,this.check)}set(t,n){if(t<0||t>=this._arr.length)throw new hr(this._field,`list item #${t+1}: out of range`);if(this.check){let r=Ip(this._field,t,n);if(r)throw r}this._arr[t]=Zw(this._field,
n)}add(t){if(this.check){let n=Ip(this._field,this._arr.length,t);if(n)throw n}this._arr.push(Zw(this._field,t))}clear(){this._arr.splice(0,this._arr.length)}[Symbol.iterator](){return this.values()}keys(){
return this._arr.keys()}*values(){for(let t of this._arr)yield Hp(this._field,t,this.check)}*entries(){for(let t=0;t<this._arr.length;t++)yield[t,Hp(this._field,this._arr[t],this.check)]}};var jp=class{constructor(t,n,r=!0){this.obj=this[Gn]=n??{},this.check=r,this._field=t}field(){return this._field}set(t,n){if(this.check){let r=Hw(this._field,t,n);if(r)throw r}return this.obj[pf(t)]=HR(
this._field,n),this}delete(t){let n=pf(t),r=Object.prototype.hasOwnProperty.call(this.obj,n);return r&&delete this.obj[n],r}clear(){for(let t of Object.keys(this.obj))delete this.obj[t]}get(t){let n=this.
obj[pf(t)];return n!==void 0&&(n=Gp(this._field,n,this.check)),n}has(t){return Object.prototype.hasOwnProperty.call(this.obj,pf(t))}*keys(){for(let t of Object.keys(this.obj))yield Jw(t,this._field.mapKey)}*entries(){
for(let t of Object.entries(this.obj))yield[Jw(t[0],this._field.mapKey),Gp(this._field,t[1],this.check)]}[Symbol.iterator](){return this.entries()}get size(){return Object.keys(this.obj).length}*values(){
for(let t of Object.values(this.obj))yield Gp(this._field,t,this.check)}forEach(t,n){for(let r of this.entries())t.call(n,r[1],r[0],this)}};function Vp(e,t){return pu(t)?Vw(t.message)&&!e.oneof&&e.fieldKind==
"message"?t.message.value:t.desc.typeName=="google.protobuf.Struct"&&e.parent.typeName!="google.protobuf.Value"?e8(t.message):t.message:t}function Yp(e,t,n){return t!==void 0&&(df(e.message)&&!e.oneof&&
e.fieldKind=="message"?t={$typeName:e.message.typeName,value:$p(e.message.fields[0],t)}:e.message.typeName=="google.protobuf.Struct"&&e.parent.typeName!="google.protobuf.Value"&&gr(t)&&(t=Ww(t))),new hf(
e.message,t,n)}function Zw(e,t){return e.listKind=="message"?Vp(e,t):Xp(e,t)}function Hp(e,t,n){return e.listKind=="message"?Yp(e,t,n):$p(e,t)}function HR(e,t){return e.mapKind=="message"?Vp(e,t):Xp(e,
t)}function Gp(e,t,n){return e.mapKind=="message"?Yp(e,t,n):t}function pf(e){return typeof e=="string"||typeof e=="number"?e:String(e)}function Jw(e,t){switch(t){case T.STRING:return e;case T.INT32:case T.
FIXED32:case T.UINT32:case T.SFIXED32:case T.SINT32:{let n=Number.parseInt(e);if(Number.isFinite(n))return n;break}case T.BOOL:switch(e){case"true":return!0;case"false":return!1}break;case T.UINT64:case T.
FIXED64:try{return Te.uParse(e)}catch{}break;default:try{return Te.parse(e)}catch{}break}return e}function $p(e,t){switch(e.scalar){case T.INT64:case T.SFIXED64:case T.SINT64:"longAsString"in e&&e.longAsString&&
typeof t=="string"&&(t=Te.parse(t));break;case T.FIXED64:case T.UINT64:"longAsString"in e&&e.longAsString&&typeof t=="string"&&(t=Te.uParse(t));break}return t}function Xp(e,t){switch(e.scalar){case T.
INT64:case T.SFIXED64:case T.SINT64:"longAsString"in e&&e.longAsString?t=String(t):(typeof t=="string"||typeof t=="number")&&(t=Te.parse(t));break;case T.FIXED64:case T.UINT64:"longAsString"in e&&e.longAsString?
t=String(t):(typeof t=="string"||typeof t=="number")&&(t=Te.uParse(t));break}return t}function Ww(e){let t={$typeName:"google.protobuf.Struct",fields:{}};if(gr(e))for(let[n,r]of Object.entries(e))t.fields[n]=
n8(r);return t}function e8(e){let t={};for(let[n,r]of Object.entries(e.fields))t[n]=t8(r);return t}function t8(e){switch(e.kind.case){case"structValue":return e8(e.kind.value);case"listValue":return e.
kind.value.values.map(t8);case"nullValue":case void 0:return null;default:return e.kind.value}}function n8(e){let t={$typeName:"google.protobuf.Value",kind:{case:void 0}};switch(typeof e){case"number":
t.kind={case:"numberValue",value:e};break;case"string":t.kind={case:"stringValue",value:e};break;case"boolean":t.kind={case:"boolValue",value:e};break;case"object":if(e===null)t.kind={case:"nullValue",
value:BR};else if(Array.isArray(e)){let n={$typeName:"google.protobuf.ListValue",values:[]};if(Array.isArray(e))for(let r of e)n.values.push(n8(r));t.kind={case:"listValue",value:n}}else t.kind={case:"\
structValue",value:Ww(e)};break}return t}var GR=3,r8={writeUnknownFields:!0};function FR(e){return e?Object.assign(Object.assign({},r8),e):r8}function yf(e,t,n){return gf(new Oa,FR(n),ms(e,t)).finish()}function gf(e,t,n){var r;for(let i of n.
sortedFields){if(!n.isSet(i)){if(i.presence==GR)throw new Error(`cannot encode ${i} to binary: required field not set`);continue}jR(e,t,n,i)}if(t.writeUnknownFields)for(let{no:i,wireType:a,data:o}of(r=
n.getUnknown())!==null&&r!==void 0?r:[])e.tag(i,a).raw(o);return e}function jR(e,t,n,r){var i;switch(r.fieldKind){case"scalar":case"enum":bf(e,n.desc.typeName,r.name,(i=r.scalar)!==null&&i!==void 0?i:
T.INT32,r.number,n.get(r));break;case"list":VR(e,t,r,n.get(r));break;case"message":i8(e,t,r,n.get(r));break;case"map":for(let[a,o]of n.get(r))YR(e,t,r,a,o);break}}function bf(e,t,n,r,i,a){a8(e.tag(i,$R(
r)),t,n,r,a)}function i8(e,t,n,r){n.delimitedEncoding?gf(e.tag(n.number,qe.StartGroup),t,r).tag(n.number,qe.EndGroup):gf(e.tag(n.number,qe.LengthDelimited).fork(),t,r).join()}function VR(e,t,n,r){var i;
if(n.listKind=="message"){for(let o of r)i8(e,t,n,o);return}let a=(i=n.scalar)!==null&&i!==void 0?i:T.INT32;if(n.packed){if(!r.size)return;e.tag(n.number,qe.LengthDelimited).fork();for(let o of r)a8(e,
n.parent.typeName,n.name,a,o);e.join();return}for(let o of r)bf(e,n.parent.typeName,n.name,a,n.number,o)}function YR(e,t,n,r,i){var a;switch(e.tag(n.number,qe.LengthDelimited).fork(),bf(e,n.parent.typeName,
n.name,n.mapKey,1,r),n.mapKind){case"scalar":case"enum":bf(e,n.parent.typeName,n.name,(a=n.scalar)!==null&&a!==void 0?a:T.INT32,2,i);break;case"message":gf(e.tag(2,qe.LengthDelimited).fork(),t,i).join();
break}e.join()}function a8(e,t,n,r,i){try{switch(r){case T.STRING:e.string(i);break;case T.BOOL:e.bool(i);break;case T.DOUBLE:e.double(i);break;case T.FLOAT:e.float(i);break;case T.INT32:e.int32(i);break;case T.
INT64:e.int64(i);break;case T.UINT64:e.uint64(i);break;case T.FIXED64:e.fixed64(i);break;case T.BYTES:e.bytes(i);break;case T.FIXED32:e.fixed32(i);break;case T.SFIXED32:e.sfixed32(i);break;case T.SFIXED64:
e.sfixed64(i);break;case T.SINT64:e.sint64(i);break;case T.UINT32:e.uint32(i);break;case T.SINT32:e.sint32(i);break}}catch(a){throw a instanceof Error?new Error(`cannot encode field ${t}.${n} to binar\
y: ${a.message}`):a}}function $R(e){switch(e){case T.BYTES:case T.STRING:return qe.LengthDelimited;case T.DOUBLE:case T.FIXED64:case T.SFIXED64:return qe.Bit64;case T.FIXED32:case T.SFIXED32:case T.FLOAT:
return qe.Bit32;default:return qe.Varint}}function ps(e,t,...n){return n.reduce((r,i)=>r.nestedMessages[i],e.messages[t])}var XR=Lw({name:"google/protobuf/descriptor.proto",package:"google.protobuf",messageType:[{name:"FileDescriptorSet",field:[{name:"file",number:1,type:11,label:3,typeName:".google.protobuf.FileDescript\
orProto"}],extensionRange:[{start:536e6,end:536000001}]},{name:"FileDescriptorProto",field:[{name:"name",number:1,type:9,label:1},{name:"package",number:2,type:9,label:1},{name:"dependency",number:3,type:9,
label:3},{name:"public_dependency",number:10,type:5,label:3},{name:"weak_dependency",number:11,type:5,label:3},{name:"option_dependency",number:15,type:9,label:3},{name:"message_type",number:4,type:11,
label:3,typeName:".google.protobuf.DescriptorProto"},{name:"enum_type",number:5,type:11,label:3,typeName:".google.protobuf.EnumDescriptorProto"},{name:"service",number:6,type:11,label:3,typeName:".goo\
gle.protobuf.ServiceDescriptorProto"},{name:"extension",number:7,type:11,label:3,typeName:".google.protobuf.FieldDescriptorProto"},{name:"options",number:8,type:11,label:1,typeName:".google.protobuf.F\
ileOptions"},{name:"source_code_info",number:9,type:11,label:1,typeName:".google.protobuf.SourceCodeInfo"},{name:"syntax",number:12,type:9,label:1},{name:"edition",number:14,type:14,label:1,typeName:"\
.google.protobuf.Edition"}]},{name:"DescriptorProto",field:[{name:"name",number:1,type:9,label:1},{name:"field",number:2,type:11,label:3,typeName:".google.protobuf.FieldDescriptorProto"},{name:"extens\
ion",number:6,type:11,label:3,typeName:".google.protobuf.FieldDescriptorProto"},{name:"nested_type",number:3,type:11,label:3,typeName:".google.protobuf.DescriptorProto"},{name:"enum_type",number:4,type:11,
label:3,typeName:".google.protobuf.EnumDescriptorProto"},{name:"extension_range",number:5,type:11,label:3,typeName:".google.protobuf.DescriptorProto.ExtensionRange"},{name:"oneof_decl",number:8,type:11,
label:3,typeName:".google.protobuf.OneofDescriptorProto"},{name:"options",number:7,type:11,label:1,typeName:".google.protobuf.MessageOptions"},{name:"reserved_range",number:9,type:11,label:3,typeName:"\
.google.protobuf.DescriptorProto.ReservedRange"},{name:"reserved_name",number:10,type:9,label:3},{name:"visibility",number:11,type:14,label:1,typeName:".google.protobuf.SymbolVisibility"}],nestedType:[
{name:"ExtensionRange",field:[{name:"start",number:1,type:5,label:1},{name:"end",number:2,type:5,label:1},{name:"options",number:3,type:11,label:1,typeName:".google.protobuf.ExtensionRangeOptions"}]},
{name:"ReservedRange",field:[{name:"start",number:1,type:5,label:1},{name:"end",number:2,type:5,label:1}]}]},{name:"ExtensionRangeOptions",field:[{name:"uninterpreted_option",number:999,type:11,label:3,
typeName:".google.protobuf.UninterpretedOption"},{name:"declaration",number:2,type:11,label:3,typeName:".google.protobuf.ExtensionRangeOptions.Declaration",options:{retention:2}},{name:"features",number:50,
type:11,label:1,typeName:".google.protobuf.FeatureSet"},{name:"verification",number:3,type:14,label:1,typeName:".google.protobuf.ExtensionRangeOptions.VerificationState",defaultValue:"UNVERIFIED",options:{
retention:2}}],nestedType:[{name:"Declaration",field:[{name:"number",number:1,type:5,label:1},{name:"full_name",number:2,type:9,label:1},{name:"type",number:3,type:9,label:1},{name:"reserved",number:5,
type:8,label:1},{name:"repeated",number:6,type:8,label:1}]}],enumType:[{name:"VerificationState",value:[{name:"DECLARATION",number:0},{name:"UNVERIFIED",number:1}]}],extensionRange:[{start:1e3,end:536870912}]},
{name:"FieldDescriptorProto",field:[{name:"name",number:1,type:9,label:1},{name:"number",number:3,type:5,label:1},{name:"label",number:4,type:14,label:1,typeName:".google.protobuf.FieldDescriptorProto\
.Label"},{name:"type",number:5,type:14,label:1,typeName:".google.protobuf.FieldDescriptorProto.Type"},{name:"type_name",number:6,type:9,label:1},{name:"extendee",number:2,type:9,label:1},{name:"defaul\
t_value",number:7,type:9,label:1},{name:"oneof_index",number:9,type:5,label:1},{name:"json_name",number:10,type:9,label:1},{name:"options",number:8,type:11,label:1,typeName:".google.protobuf.FieldOpti\
ons"},{name:"proto3_optional",number:17,type:8,label:1}],enumType:[{name:"Type",value:[{name:"TYPE_DOUBLE",number:1},{name:"TYPE_FLOAT",number:2},{name:"TYPE_INT64",number:3},{name:"TYPE_UINT64",number:4},
{name:"TYPE_INT32",number:5},{name:"TYPE_FIXED64",number:6},{name:"TYPE_FIXED32",number:7},{name:"TYPE_BOOL",number:8},{name:"TYPE_STRING",number:9},{name:"TYPE_GROUP",number:10},{name:"TYPE_MESSAGE",
number:11},{name:"TYPE_BYTES",number:12},{name:"TYPE_UINT32",number:13},{name:"TYPE_ENUM",number:14},{name:"TYPE_SFIXED32",number:15},{name:"TYPE_SFIXED64",number:16},{name:"TYPE_SINT32",number:17},{name:"\
TYPE_SINT64",number:18}]},{name:"Label",value:[{name:"LABEL_OPTIONAL",number:1},{name:"LABEL_REPEATED",number:3},{name:"LABEL_REQUIRED",number:2}]}]},{name:"OneofDescriptorProto",field:[{name:"name",number:1,
type:9,label:1},{name:"options",number:2,type:11,label:1,typeName:".google.protobuf.OneofOptions"}]},{name:"EnumDescriptorProto",field:[{name:"name",number:1,type:9,label:1},{name:"value",number:2,type:11,
label:3,typeName:".google.protobuf.EnumValueDescriptorProto"},{name:"options",number:3,type:11,label:1,typeName:".google.protobuf.EnumOptions"},{name:"reserved_range",number:4,type:11,label:3,typeName:"\
.google.protobuf.EnumDescriptorProto.EnumReservedRange"},{name:"reserved_name",number:5,type:9,label:3},{name:"visibility",number:6,type:14,label:1,typeName:".google.protobuf.SymbolVisibility"}],nestedType:[
{name:"EnumReservedRange",field:[{name:"start",number:1,type:5,label:1},{name:"end",number:2,type:5,label:1}]}]},{name:"EnumValueDescriptorProto",field:[{name:"name",number:1,type:9,label:1},{name:"nu\
mber",number:2,type:5,label:1},{name:"options",number:3,type:11,label:1,typeName:".google.protobuf.EnumValueOptions"}]},{name:"ServiceDescriptorProto",field:[{name:"name",number:1,type:9,label:1},{name:"\
method",number:2,type:11,label:3,typeName:".google.protobuf.MethodDescriptorProto"},{name:"options",number:3,type:11,label:1,typeName:".google.protobuf.ServiceOptions"}]},{name:"MethodDescriptorProto",
field:[{name:"name",number:1,type:9,label:1},{name:"input_type",number:2,type:9,label:1},{name:"output_type",number:3,type:9,label:1},{name:"options",number:4,type:11,label:1,typeName:".google.protobu\
f.MethodOptions"},{name:"client_streaming",number:5,type:8,label:1,defaultValue:"false"},{name:"server_streaming",number:6,type:8,label:1,defaultValue:"false"}]},{name:"FileOptions",field:[{name:"java\
_package",number:1,type:9,label:1},{name:"java_outer_classname",number:8,type:9,label:1},{name:"java_multiple_files",number:10,type:8,label:1,defaultValue:"false",options:{}},{name:"java_generate_equa\
ls_and_hash",number:20,type:8,label:1,options:{deprecated:!0}},{name:"java_string_check_utf8",number:27,type:8,label:1,defaultValue:"false"},{name:"optimize_for",number:9,type:14,label:1,typeName:".go\
ogle.protobuf.FileOptions.OptimizeMode",defaultValue:"SPEED"},{name:"go_package",number:11,type:9,label:1},{name:"cc_generic_services",number:16,type:8,label:1,defaultValue:"false"},{name:"java_generi\
c_services",number:17,type:8,label:1,defaultValue:"false"},{name:"py_generic_services",number:18,type:8,label:1,defaultValue:"false"},{name:"deprecated",number:23,type:8,label:1,defaultValue:"false"},
{name:"cc_enable_arenas",number:31,type:8,label:1,defaultValue:"true"},{name:"objc_class_prefix",number:36,type:9,label:1},{name:"csharp_namespace",number:37,type:9,label:1},{name:"swift_prefix",number:39,
type:9,label:1},{name:"php_class_prefix",number:40,type:9,label:1},{name:"php_namespace",number:41,type:9,label:1},{name:"php_metadata_namespace",number:44,type:9,label:1},{name:"ruby_package",number:45,
type:9,label:1},{name:"features",number:50,type:11,label:1,typeName:".google.protobuf.FeatureSet"},{name:"uninterpreted_option",number:999,type:11,label:3,typeName:".google.protobuf.UninterpretedOptio\
n"}],enumType:[{name:"OptimizeMode",value:[{name:"SPEED",number:1},{name:"CODE_SIZE",number:2},{name:"LITE_RUNTIME",number:3}]}],extensionRange:[{start:1e3,end:536870912}]},{name:"MessageOptions",field:[
{name:"message_set_wire_format",number:1,type:8,label:1,defaultValue:"false"},{name:"no_standard_descriptor_accessor",number:2,type:8,label:1,defaultValue:"false"},{name:"deprecated",number:3,type:8,label:1,
defaultValue:"false"},{name:"map_entry",number:7,type:8,label:1},{name:"deprecated_legacy_json_field_conflicts",number:11,type:8,label:1,options:{deprecated:!0}},{name:"features",number:12,type:11,label:1,
typeName:".google.protobuf.FeatureSet"},{name:"uninterpreted_option",number:999,type:11,label:3,typeName:".google.protobuf.UninterpretedOption"}],extensionRange:[{start:1e3,end:536870912}]},{name:"Fie\
ldOptions",field:[{name:"ctype",number:1,type:14,label:1,typeName:".google.protobuf.FieldOptions.CType",defaultValue:"STRING"},{name:"packed",number:2,type:8,label:1},{name:"jstype",number:6,type:14,label:1,
typeName:".google.protobuf.FieldOptions.JSType",defaultValue:"JS_NORMAL"},{name:"lazy",number:5,type:8,label:1,defaultValue:"false"},{name:"unverified_lazy",number:15,type:8,label:1,defaultValue:"fals\
e"},{name:"deprecated",number:3,type:8,label:1,defaultValue:"false"},{name:"weak",number:10,type:8,label:1,defaultValue:"false",options:{deprecated:!0}},{name:"debug_redact",number:16,type:8,label:1,defaultValue:"\
false"},{name:"retention",number:17,type:14,label:1,typeName:".google.protobuf.FieldOptions.OptionRetention"},{name:"targets",number:19,type:14,label:3,typeName:".google.protobuf.FieldOptions.OptionTa\
rgetType"},{name:"edition_defaults",number:20,type:11,label:3,typeName:".google.protobuf.FieldOptions.EditionDefault"},{name:"features",number:21,type:11,label:1,typeName:".google.protobuf.FeatureSet"},
{name:"feature_support",number:22,type:11,label:1,typeName:".google.protobuf.FieldOptions.FeatureSupport"},{name:"uninterpreted_option",number:999,type:11,label:3,typeName:".google.protobuf.Uninterpre\
tedOption"}],nestedType:[{name:"EditionDefault",field:[{name:"edition",number:3,type:14,label:1,typeName:".google.protobuf.Edition"},{name:"value",number:2,type:9,label:1}]},{name:"FeatureSupport",field:[
{name:"edition_introduced",number:1,type:14,label:1,typeName:".google.protobuf.Edition"},{name:"edition_deprecated",number:2,type:14,label:1,typeName:".google.protobuf.Edition"},{name:"deprecation_war\
ning",number:3,type:9,label:1},{name:"edition_removed",number:4,type:14,label:1,typeName:".google.protobuf.Edition"},{name:"removal_error",number:5,type:9,label:1}]}],enumType:[{name:"CType",value:[{name:"\
STRING",number:0},{name:"CORD",number:1},{name:"STRING_PIECE",number:2}]},{name:"JSType",value:[{name:"JS_NORMAL",number:0},{name:"JS_STRING",number:1},{name:"JS_NUMBER",number:2}]},{name:"OptionReten\
tion",value:[{name:"RETENTION_UNKNOWN",number:0},{name:"RETENTION_RUNTIME",number:1},{name:"RETENTION_SOURCE",number:2}]},{name:"OptionTargetType",value:[{name:"TARGET_TYPE_UNKNOWN",number:0},{name:"T\
ARGET_TYPE_FILE",number:1},{name:"TARGET_TYPE_EXTENSION_RANGE",number:2},{name:"TARGET_TYPE_MESSAGE",number:3},{name:"TARGET_TYPE_FIELD",number:4},{name:"TARGET_TYPE_ONEOF",number:5},{name:"TARGET_TYP\
E_ENUM",number:6},{name:"TARGET_TYPE_ENUM_ENTRY",number:7},{name:"TARGET_TYPE_SERVICE",number:8},{name:"TARGET_TYPE_METHOD",number:9}]}],extensionRange:[{start:1e3,end:536870912}]},{name:"OneofOptions",
field:[{name:"features",number:1,type:11,label:1,typeName:".google.protobuf.FeatureSet"},{name:"uninterpreted_option",number:999,type:11,label:3,typeName:".google.protobuf.UninterpretedOption"}],extensionRange:[
{start:1e3,end:536870912}]},{name:"EnumOptions",field:[{name:"allow_alias",number:2,type:8,label:1},{name:"deprecated",number:3,type:8,label:1,defaultValue:"false"},{name:"deprecated_legacy_json_field\
_conflicts",number:6,type:8,label:1,options:{deprecated:!0}},{name:"features",number:7,type:11,label:1,typeName:".google.protobuf.FeatureSet"},{name:"uninterpreted_option",number:999,type:11,label:3,typeName:"\
.google.protobuf.UninterpretedOption"}],extensionRange:[{start:1e3,end:536870912}]},{name:"EnumValueOptions",field:[{name:"deprecated",number:1,type:8,label:1,defaultValue:"false"},{name:"features",number:2,
type:11,label:1,typeName:".google.protobuf.FeatureSet"},{name:"debug_redact",number:3,type:8,label:1,defaultValue:"false"},{name:"feature_support",number:4,type:11,label:1,typeName:".google.protobuf.F\
ieldOptions.FeatureSupport"},{name:"uninterpreted_option",number:999,type:11,label:3,typeName:".google.protobuf.UninterpretedOption"}],extensionRange:[{start:1e3,end:536870912}]},{name:"ServiceOptions",
field:[{name:"features",number:34,type:11,label:1,typeName:".google.protobuf.FeatureSet"},{name:"deprecated",number:33,type:8,label:1,defaultValue:"false"},{name:"uninterpreted_option",number:999,type:11,
label:3,typeName:".google.protobuf.UninterpretedOption"}],extensionRange:[{start:1e3,end:536870912}]},{name:"MethodOptions",field:[{name:"deprecated",number:33,type:8,label:1,defaultValue:"false"},{name:"\
idempotency_level",number:34,type:14,label:1,typeName:".google.protobuf.MethodOptions.IdempotencyLevel",defaultValue:"IDEMPOTENCY_UNKNOWN"},{name:"features",number:35,type:11,label:1,typeName:".google\
.protobuf.FeatureSet"},{name:"uninterpreted_option",number:999,type:11,label:3,typeName:".google.protobuf.UninterpretedOption"}],enumType:[{name:"IdempotencyLevel",value:[{name:"IDEMPOTENCY_UNKNOWN",number:0},
{name:"NO_SIDE_EFFECTS",number:1},{name:"IDEMPOTENT",number:2}]}],extensionRange:[{start:1e3,end:536870912}]},{name:"UninterpretedOption",field:[{name:"name",number:2,type:11,label:3,typeName:".google\
.protobuf.UninterpretedOption.NamePart"},{name:"identifier_value",number:3,type:9,label:1},{name:"positive_int_value",number:4,type:4,label:1},{name:"negative_int_value",number:5,type:3,label:1},{name:"\
double_value",number:6,type:1,label:1},{name:"string_value",number:7,type:12,label:1},{name:"aggregate_value",number:8,type:9,label:1}],nestedType:[{name:"NamePart",field:[{name:"name_part",number:1,type:9,
label:2},{name:"is_extension",number:2,type:8,label:2}]}]},{name:"FeatureSet",field:[{name:"field_presence",number:1,type:14,label:1,typeName:".google.protobuf.FeatureSet.FieldPresence",options:{retention:1,
targets:[4,1],editionDefaults:[{value:"EXPLICIT",edition:900},{value:"IMPLICIT",edition:999},{value:"EXPLICIT",edition:1e3}]}},{name:"enum_type",number:2,type:14,label:1,typeName:".google.protobuf.Fea\
tureSet.EnumType",options:{retention:1,targets:[6,1],editionDefaults:[{value:"CLOSED",edition:900},{value:"OPEN",edition:999}]}},{name:"repeated_field_encoding",number:3,type:14,label:1,typeName:".goo\
gle.protobuf.FeatureSet.RepeatedFieldEncoding",options:{retention:1,targets:[4,1],editionDefaults:[{value:"EXPANDED",edition:900},{value:"PACKED",edition:999}]}},{name:"utf8_validation",number:4,type:14,
label:1,typeName:".google.protobuf.FeatureSet.Utf8Validation",options:{retention:1,targets:[4,1],editionDefaults:[{value:"NONE",edition:900},{value:"VERIFY",edition:999}]}},{name:"message_encoding",number:5,
type:14,label:1,typeName:".google.protobuf.FeatureSet.MessageEncoding",options:{retention:1,targets:[4,1],editionDefaults:[{value:"LENGTH_PREFIXED",edition:900}]}},{name:"json_format",number:6,type:14,
label:1,typeName:".google.protobuf.FeatureSet.JsonFormat",options:{retention:1,targets:[3,6,1],editionDefaults:[{value:"LEGACY_BEST_EFFORT",edition:900},{value:"ALLOW",edition:999}]}},{name:"enforce_n\
aming_style",number:7,type:14,label:1,typeName:".google.protobuf.FeatureSet.EnforceNamingStyle",options:{retention:2,targets:[1,2,3,4,5,6,7,8,9],editionDefaults:[{value:"STYLE_LEGACY",edition:900},{value:"\
STYLE2024",edition:1001}]}},{name:"default_symbol_visibility",number:8,type:14,label:1,typeName:".google.protobuf.FeatureSet.VisibilityFeature.DefaultSymbolVisibility",options:{retention:2,targets:[1],
editionDefaults:[{value:"EXPORT_ALL",edition:900},{value:"EXPORT_TOP_LEVEL",edition:1001}]}}],nestedType:[{name:"VisibilityFeature",enumType:[{name:"DefaultSymbolVisibility",value:[{name:"DEFAULT_SYMB\
OL_VISIBILITY_UNKNOWN",number:0},{name:"EXPORT_ALL",number:1},{name:"EXPORT_TOP_LEVEL",number:2},{name:"LOCAL_ALL",number:3},{name:"STRICT",number:4}]}]}],enumType:[{name:"FieldPresence",value:[{name:"\
FIELD_PRESENCE_UNKNOWN",number:0},{name:"EXPLICIT",number:1},{name:"IMPLICIT",number:2},{name:"LEGACY_REQUIRED",number:3}]},{name:"EnumType",value:[{name:"ENUM_TYPE_UNKNOWN",number:0},{name:"OPEN",number:1},
{name:"CLOSED",number:2}]},{name:"RepeatedFieldEncoding",value:[{name:"REPEATED_FIELD_ENCODING_UNKNOWN",number:0},{name:"PACKED",number:1},{name:"EXPANDED",number:2}]},{name:"Utf8Validation",value:[{name:"\
UTF8_VALIDATION_UNKNOWN",number:0},{name:"VERIFY",number:2},{name:"NONE",number:3}]},{name:"MessageEncoding",value:[{name:"MESSAGE_ENCODING_UNKNOWN",number:0},{name:"LENGTH_PREFIXED",number:1},{name:"\
DELIMITED",number:2}]},{name:"JsonFormat",value:[{name:"JSON_FORMAT_UNKNOWN",number:0},{name:"ALLOW",number:1},{name:"LEGACY_BEST_EFFORT",number:2}]},{name:"EnforceNamingStyle",value:[{name:"ENFORCE_N\
AMING_STYLE_UNKNOWN",number:0},{name:"STYLE2024",number:1},{name:"STYLE_LEGACY",number:2}]}],extensionRange:[{start:1e3,end:9995},{start:9995,end:1e4},{start:1e4,end:10001}]},{name:"FeatureSetDefaults",
field:[{name:"defaults",number:1,type:11,label:3,typeName:".google.protobuf.FeatureSetDefaults.FeatureSetEditionDefault"},{name:"minimum_edition",number:4,type:14,label:1,typeName:".google.protobuf.Ed\
ition"},{name:"maximum_edition",number:5,type:14,label:1,typeName:".google.protobuf.Edition"}],nestedType:[{name:"FeatureSetEditionDefault",field:[{name:"edition",number:3,type:14,label:1,typeName:".g\
oogle.protobuf.Edition"},{name:"overridable_features",number:4,type:11,label:1,typeName:".google.protobuf.FeatureSet"},{name:"fixed_features",number:5,type:11,label:1,typeName:".google.protobuf.Featur\
eSet"}]}]},{name:"SourceCodeInfo",field:[{name:"location",number:1,type:11,label:3,typeName:".google.protobuf.SourceCodeInfo.Location"}],nestedType:[{name:"Location",field:[{name:"path",number:1,type:5,
label:3,options:{packed:!0}},{name:"span",number:2,type:5,label:3,options:{packed:!0}},{name:"leading_comments",number:3,type:9,label:1},{name:"trailing_comments",number:4,type:9,label:1},{name:"leadi\
ng_detached_comments",number:6,type:9,label:3}]}],extensionRange:[{start:536e6,end:536000001}]},{name:"GeneratedCodeInfo",field:[{name:"annotation",number:1,type:11,label:3,typeName:".google.protobuf.\
GeneratedCodeInfo.Annotation"}],nestedType:[{name:"Annotation",field:[{name:"path",number:1,type:5,label:3,options:{packed:!0}},{name:"source_file",number:2,type:9,label:1},{name:"begin",number:3,type:5,
label:1},{name:"end",number:4,type:5,label:1},{name:"semantic",number:5,type:14,label:1,typeName:".google.protobuf.GeneratedCodeInfo.Annotation.Semantic"}],enumType:[{name:"Semantic",value:[{name:"NON\
E",number:0},{name:"SET",number:1},{name:"ALIAS",number:2}]}]}]}],enumType:[{name:"Edition",value:[{name:"EDITION_UNKNOWN",number:0},{name:"EDITION_LEGACY",number:900},{name:"EDITION_PROTO2",number:998},
{name:"EDITION_PROTO3",number:999},{name:"EDITION_2023",number:1e3},{name:"EDITION_2024",number:1001},{name:"EDITION_UNSTABLE",number:9999},{name:"EDITION_1_TEST_ONLY",number:1},{name:"EDITION_2_TEST_\
ONLY",number:2},{name:"EDITION_99997_TEST_ONLY",number:99997},{name:"EDITION_99998_TEST_ONLY",number:99998},{name:"EDITION_99999_TEST_ONLY",number:99999},{name:"EDITION_MAX",number:2147483647}]},{name:"\
SymbolVisibility",value:[{name:"VISIBILITY_UNSET",number:0},{name:"VISIBILITY_LOCAL",number:1},{name:"VISIBILITY_EXPORT",number:2}]}]});var C8=ps(XR,1);var o8;(function(e){e[e.DECLARATION=0]="DECLARATION",e[e.UNVERIFIED=1]="UNVERIFIED"})(o8||(o8={}));var s8;(function(e){e[e.DOUBLE=1]="DOUBLE",e[e.FLOAT=2]="FLOAT",e[e.INT64=3]="INT64",e[e.UINT64=4]="UINT64",e[e.INT32=5]="INT32",e[e.FIXED64=6]="FIXED64",e[e.FIXED32=7]="FIXED32",e[e.BOOL=8]="BOOL",e[e.
STRING=9]="STRING",e[e.GROUP=10]="GROUP",e[e.MESSAGE=11]="MESSAGE",e[e.BYTES=12]="BYTES",e[e.UINT32=13]="UINT32",e[e.ENUM=14]="ENUM",e[e.SFIXED32=15]="SFIXED32",e[e.SFIXED64=16]="SFIXED64",e[e.SINT32=
17]="SINT32",e[e.SINT64=18]="SINT64"})(s8||(s8={}));var l8;(function(e){e[e.OPTIONAL=1]="OPTIONAL",e[e.REPEATED=3]="REPEATED",e[e.REQUIRED=2]="REQUIRED"})(l8||(l8={}));var u8;(function(e){e[e.SPEED=1]="SPEED",e[e.CODE_SIZE=2]="CODE_SIZE",e[e.LITE_RUNTIME=3]="LITE_RUNTIME"})(u8||(u8={}));var c8;(function(e){e[e.STRING=0]="STRING",e[e.CORD=1]="CORD",e[e.STRING_PIECE=2]="STRING_PIECE"})(c8||(c8={}));var x8;(function(e){e[e.JS_NORMAL=0]="JS_NORMAL",e[e.JS_STRING=1]="JS_STRING",e[e.JS_NUMBER=2]="JS_NUMBER"})(x8||(x8={}));var f8;(function(e){e[e.RETENTION_UNKNOWN=0]="RETENTION_UNKNOWN",e[e.RETENTION_RUNTIME=1]="RETENTION_RUNTIME",e[e.RETENTION_SOURCE=2]="RETENTION_SOURCE"})(f8||(f8={}));var d8;(function(e){e[e.TARGET_TYPE_UNKNOWN=0]="TARGET_TYPE_UNKNOWN",e[e.TARGET_TYPE_FILE=1]="TARGET_TYPE_FILE",e[e.TARGET_TYPE_EXTENSION_RANGE=2]="TARGET_TYPE_EXTENSION_RANGE",e[e.TARGET_TYPE_MESSAGE=
3]="TARGET_TYPE_MESSAGE",e[e.TARGET_TYPE_FIELD=4]="TARGET_TYPE_FIELD",e[e.TARGET_TYPE_ONEOF=5]="TARGET_TYPE_ONEOF",e[e.TARGET_TYPE_ENUM=6]="TARGET_TYPE_ENUM",e[e.TARGET_TYPE_ENUM_ENTRY=7]="TARGET_TYPE\
_ENUM_ENTRY",e[e.TARGET_TYPE_SERVICE=8]="TARGET_TYPE_SERVICE",e[e.TARGET_TYPE_METHOD=9]="TARGET_TYPE_METHOD"})(d8||(d8={}));var m8;(function(e){e[e.IDEMPOTENCY_UNKNOWN=0]="IDEMPOTENCY_UNKNOWN",e[e.NO_SIDE_EFFECTS=1]="NO_SIDE_EFFECTS",e[e.IDEMPOTENT=2]="IDEMPOTENT"})(m8||(m8={}));var p8;(function(e){e[e.DEFAULT_SYMBOL_VISIBILITY_UNKNOWN=0]="DEFAULT_SYMBOL_VISIBILITY_UNKNOWN",e[e.EXPORT_ALL=1]="EXPORT_ALL",e[e.EXPORT_TOP_LEVEL=2]="EXPORT_TOP_LEVEL",e[e.LOCAL_ALL=3]="LOCAL_ALL",
e[e.STRICT=4]="STRICT"})(p8||(p8={}));var h8;(function(e){e[e.FIELD_PRESENCE_UNKNOWN=0]="FIELD_PRESENCE_UNKNOWN",e[e.EXPLICIT=1]="EXPLICIT",e[e.IMPLICIT=2]="IMPLICIT",e[e.LEGACY_REQUIRED=3]="LEGACY_REQUIRED"})(h8||(h8={}));var g8;(function(e){e[e.ENUM_TYPE_UNKNOWN=0]="ENUM_TYPE_UNKNOWN",e[e.OPEN=1]="OPEN",e[e.CLOSED=2]="CLOSED"})(g8||(g8={}));var b8;(function(e){e[e.REPEATED_FIELD_ENCODING_UNKNOWN=0]="REPEATED_FIELD_ENCODING_UNKNOWN",e[e.PACKED=1]="PACKED",e[e.EXPANDED=2]="EXPANDED"})(b8||(b8={}));var y8;(function(e){e[e.UTF8_VALIDATION_UNKNOWN=0]="UTF8_VALIDATION_UNKNOWN",e[e.VERIFY=2]="VERIFY",e[e.NONE=3]="NONE"})(y8||(y8={}));var v8;(function(e){e[e.MESSAGE_ENCODING_UNKNOWN=0]="MESSAGE_ENCODING_UNKNOWN",e[e.LENGTH_PREFIXED=1]="LENGTH_PREFIXED",e[e.DELIMITED=2]="DELIMITED"})(v8||(v8={}));var S8;(function(e){e[e.JSON_FORMAT_UNKNOWN=0]="JSON_FORMAT_UNKNOWN",e[e.ALLOW=1]="ALLOW",e[e.LEGACY_BEST_EFFORT=2]="LEGACY_BEST_EFFORT"})(S8||(S8={}));var E8;(function(e){e[e.ENFORCE_NAMING_STYLE_UNKNOWN=0]="ENFORCE_NAMING_STYLE_UNKNOWN",e[e.STYLE2024=1]="STYLE2024",e[e.STYLE_LEGACY=2]="STYLE_LEGACY"})(E8||(E8={}));var w8;(function(e){e[e.NONE=0]="NONE",e[e.SET=1]="SET",e[e.ALIAS=2]="ALIAS"})(w8||(w8={}));var M8;(function(e){e[e.EDITION_UNKNOWN=0]="EDITION_UNKNOWN",e[e.EDITION_LEGACY=900]="EDITION_LEGACY",e[e.EDITION_PROTO2=998]="EDITION_PROTO2",e[e.EDITION_PROTO3=999]="EDITION_PROTO3",e[e.EDITION_2023=
1e3]="EDITION_2023",e[e.EDITION_2024=1001]="EDITION_2024",e[e.EDITION_UNSTABLE=9999]="EDITION_UNSTABLE",e[e.EDITION_1_TEST_ONLY=1]="EDITION_1_TEST_ONLY",e[e.EDITION_2_TEST_ONLY=2]="EDITION_2_TEST_ONLY",
e[e.EDITION_99997_TEST_ONLY=99997]="EDITION_99997_TEST_ONLY",e[e.EDITION_99998_TEST_ONLY=99998]="EDITION_99998_TEST_ONLY",e[e.EDITION_99999_TEST_ONLY=99999]="EDITION_99999_TEST_ONLY",e[e.EDITION_MAX=2147483647]=
"EDITION_MAX"})(M8||(M8={}));var T8;(function(e){e[e.VISIBILITY_UNSET=0]="VISIBILITY_UNSET",e[e.VISIBILITY_LOCAL=1]="VISIBILITY_LOCAL",e[e.VISIBILITY_EXPORT=2]="VISIBILITY_EXPORT"})(T8||(T8={}));function KR(e){return Object.assign(Object.assign({readUnknownFields:!0,recursionLimit:100},e),{depth:0})}function bu(e,t,n){let r=ms(e,void 0,!1);return k8(r,new fs(t),KR(n),!1,t.byteLength),r.message}function k8(e,t,n,r,i){var a;if(++n.depth>n.recursionLimit)throw new Error(`cannot decode ${e.desc} from binary: maximum recursion depth of ${n.recursionLimit} reached`);let o=r?t.len:t.pos+i,s,l,u=(a=
e.getUnknown())!==null&&a!==void 0?a:[];for(;t.pos<o&&([s,l]=t.tag(),!(r&&l==qe.EndGroup));){let c=e.findNumber(s);if(!c){let x=n.recursionLimit-n.depth,f=t.skip(l,s,x);n.readUnknownFields&&u.push({no:s,
wireType:l,data:f});continue}QR(e,t,c,l,n)}if(r&&(l!=qe.EndGroup||s!==i))throw new Error("invalid end group tag");u.length>0&&e.setUnknown(u),n.depth--}function QR(e,t,n,r,i){var a;switch(n.fieldKind){case"\
scalar":e.set(n,hs(t,n.scalar,n.utf8Validation));break;case"enum":let o=hs(t,T.INT32);if(n.enum.open)e.set(n,o);else if(n.enum.values.some(l=>l.number===o))e.set(n,o);else if(i.readUnknownFields){let l=[];
lu(o,l);let u=(a=e.getUnknown())!==null&&a!==void 0?a:[];u.push({no:n.number,wireType:r,data:new Uint8Array(l)}),e.setUnknown(u)}break;case"message":e.set(n,Kp(t,i,n,e.get(n)));break;case"list":JR(t,r,
e.get(n),i);break;case"map":ZR(t,e.get(n),i);break}}function ZR(e,t,n){let r=t.field(),i,a,o=e.uint32(),s=e.pos+o;for(;e.pos<s;){let[l]=e.tag();switch(l){case 1:i=hs(e,r.mapKey,r.utf8Validation);break;case 2:
switch(r.mapKind){case"scalar":a=hs(e,r.scalar,r.utf8Validation);break;case"enum":a=e.int32();break;case"message":a=Kp(e,n,r);break}break}}if(i===void 0&&(i=Xr(r.mapKey,!1)),a===void 0)switch(r.mapKind){case"\
scalar":a=Xr(r.scalar,!1);break;case"enum":a=r.enum.values[0].number;break;case"message":a=ms(r.message,void 0,!1);break}t.set(i,a)}function JR(e,t,n,r){var i;let a=n.field();if(a.listKind==="message"){
n.add(Kp(e,r,a));return}let o=(i=a.scalar)!==null&&i!==void 0?i:T.INT32;if(!(t==qe.LengthDelimited&&o!=T.STRING&&o!=T.BYTES)){n.add(hs(e,o,a.utf8Validation));return}let l=e.uint32()+e.pos;for(;e.pos<l;)
n.add(hs(e,o,a.utf8Validation))}function Kp(e,t,n,r){let i=n.delimitedEncoding,a=r??ms(n.message,void 0,!1);return k8(a,e,t,i,i?n.number:e.uint32()),a}function hs(e,t,n=!1){switch(t){case T.STRING:return e.
string(n);case T.BOOL:return e.bool();case T.DOUBLE:return e.double();case T.FLOAT:return e.float();case T.INT32:return e.int32();case T.INT64:return e.int64();case T.UINT64:return e.uint64();case T.FIXED64:
return e.fixed64();case T.BYTES:return e.bytes();case T.FIXED32:return e.fixed32();case T.SFIXED32:return e.sfixed32();case T.SFIXED64:return e.sfixed64();case T.SINT64:return e.sint64();case T.UINT32:
return e.uint32();case T.SINT32:return e.sint32()}}function N8(e,t){var n;let r=bu(C8,Uw(e));return r.messageType.forEach(uu),r.dependency=(n=t?.map(a=>a.proto.name))!==null&&n!==void 0?n:[],lf(r,a=>t?.find(o=>o.proto.name===a)).getFile(r.name)}var Qp=N8(btoa(`
\rquorate.proto
quorate.v1"\xA5
\vClientFrame"
hello (\v2.quorate.v1.HelloH\0&
\x07request (\v2.quorate.v1.RequestH\0 
ping (\v2.quorate.v1.PingH\0 
pong (\v2.quorate.v1.PongH\0B
body"\xC4
\vServerFrame&
\x07welcome (\v2.quorate.v1.WelcomeH\0(
\bresponse (\v2.quorate.v1.ResponseH\0$
events (\v2.quorate.v1.EventsH\0 
ping (\v2.quorate.v1.PingH\0 
pong (\v2.quorate.v1.PongH\0$
goaway (\v2.quorate.v1.GoawayH\0$
\x07closing\x07 (\v2.quorate.v1.ErrorH\0%
nodes\b (\v2.quorate.v1.NodeListH\0B
body"/
\bNodeList#
nodes (\v2.quorate.v1.NodeInfo"
Ping\r
nonce ("
Pong\r
nonce ("?
Goaway
\vwait_millis (\r 
to (\v2.quorate.v1.NodeInfo"q
Error\f
code (\r

op (	\f
text (	
retry_after_millis (\r$
ended (2.quorate.v1.EndReason"\xDA
Hello
\x07version (\r\v
app (	\r
token (	
device (	
\binstance (\f\r
agent (	\v
tag\x07 (	
	reconnect\b (\b
will	 (\v2.quorate.v1.Will
\bplatform
 (	\r
login\v (

background\f (\b"@
Will
\fconversation (	\f
body (\f
\fcontent_type (	"\xAA
\x07Welcome
\x07session (	\f
node (	\f
user (	
\rsession_token (	#
nodes (\v2.quorate.v1.NodeInfo
\rmax_in_flight (\r
max_frame_bytes\x07 (\r
heartbeat_millis\b (\r
\rserver_millis	 (
\x07cluster
 (	\r
chats\v (\b
device\f (	\r
login\r (
expires_millis ("4
\bNodeInfo\f
name (	\f
http (	\f
quic (	"\x92+
\x07Request

id (	
n (

age_millis (\r=
create_conversation
 (\v2.quorate.v1.CreateConversationH\07
get_conversation\v (\v2\x1B.quorate.v1.GetConversationH\0;
list_conversations\f (\v2.quorate.v1.ListConversationsH\0=
update_conversation\r (\v2.quorate.v1.UpdateConversationH\0?
destroy_conversation (\v2.quorate.v1.DestroyConversationH\0-
\vadd_members (\v2.quorate.v1.AddMembersH\03
remove_members (\v2.quorate.v1.RemoveMembersH\0/
\flist_members (\v2.quorate.v1.ListMembersH\0'
\bset_role (\v2.quorate.v1.SetRoleH\0/
\fsend_message (\v2.quorate.v1.SendMessageH\0/
\fedit_message (\v2.quorate.v1.EditMessageH\03
recall_message (\v2.quorate.v1.RecallMessageH\0&
\x07history (\v2.quorate.v1.HistoryH\0'
\bread_log (\v2.quorate.v1.ReadLogH\0-
\vmove_cursor (\v2.quorate.v1.MoveCursorH\0-
\vget_cursors (\v2.quorate.v1.GetCursorsH\0+

get_unread (\v2.quorate.v1.GetUnreadH\0*
	subscribe\x1B (\v2.quorate.v1.SubscribeH\0.
\vunsubscribe (\v2.quorate.v1.UnsubscribeH\0;
block_conversation (\v2.quorate.v1.BlockConversationH\0+

enter_room (\v2.quorate.v1.EnterRoomH\0+

leave_room (\v2.quorate.v1.LeaveRoomH\0 
mute  (\v2.quorate.v1.MuteH\01
\rclose_session! (\v2.quorate.v1.CloseSessionH\0+

set_device" (\v2.quorate.v1.SetDeviceH\01
\rremove_device# (\v2.quorate.v1.RemoveDeviceH\0)
	set_quiet$ (\v2.quorate.v1.SetQuietH\09
get_conversations% (\v2.quorate.v1.GetConversationsH\0+

set_policy& (\v2.quorate.v1.SetPolicyH\0/
\frequest_join' (\v2.quorate.v1.RequestJoinH\0-
\vdecide_join( (\v2.quorate.v1.DecideJoinH\0:
list_join_requests) (\v2.quorate.v1.ListJoinRequestsH\0:
mark_requests_read* (\v2.quorate.v1.MarkRequestsReadH\0
ban+ (\v2.quorate.v1.BanH\0)
	list_bans, (\v2.quorate.v1.ListBansH\0+

set_member- (\v2.quorate.v1.SetMemberH\0-
\vget_members. (\v2.quorate.v1.GetMembersH\0/
\fget_messages/ (\v2.quorate.v1.GetMessagesH\0"
react0 (\v2.quorate.v1.ReactH\01
\rlist_reactors1 (\v2.quorate.v1.ListReactorsH\03
set_extensions2 (\v2.quorate.v1.SetExtensionsH\03
get_extensions3 (\v2.quorate.v1.GetExtensionsH\01
\rsend_receipts4 (\v2.quorate.v1.SendReceiptsH\0/
\fget_receipts5 (\v2.quorate.v1.GetReceiptsH\0/
\flist_readers6 (\v2.quorate.v1.ListReadersH\0-
\vpin_message7 (\v2.quorate.v1.PinMessageH\0-
\vlist_pinned8 (\v2.quorate.v1.ListPinnedH\0!
vote\x91 (\v2.quorate.v1.VoteH\0,

close_poll\x92 (\v2.quorate.v1.ClosePollH\0.
\vlist_voters\x93 (\v2.quorate.v1.ListVotersH\08
schedule_message\x94 (\v2\x1B.quorate.v1.ScheduleMessageH\08
cancel_scheduled\x95 (\v2\x1B.quorate.v1.CancelScheduledH\04
list_scheduled\x96 (\v2.quorate.v1.ListScheduledH\08
set_disappearing\x97 (\v2\x1B.quorate.v1.SetDisappearingH\0+

list_chats9 (\v2.quorate.v1.ListChatsH\0-
\vwatch_chats: (\v2.quorate.v1.WatchChatsH\0)
	set_chats; (\v2.quorate.v1.SetChatsH\0+

set_notify< (\v2.quorate.v1.SetNotifyH\01
\rhide_messages= (\v2.quorate.v1.HideMessagesH\01
\rclear_history> (\v2.quorate.v1.ClearHistoryH\00
\rmark_all_read? (\v2.quorate.v1.MarkAllReadH\0/
\fchange_label@ (\v2.quorate.v1.ChangeLabelH\0-
\vlist_labelsA (\v2.quorate.v1.ListLabelsH\0-
\vset_profileB (\v2.quorate.v1.SetProfileH\0+

get_peopleC (\v2.quorate.v1.GetPeopleH\0/
\fwatch_peopleD (\v2.quorate.v1.WatchPeopleH\0+

set_statusE (\v2.quorate.v1.SetStatusH\0)
	open_pairF (\v2.quorate.v1.OpenPairH\0+

add_friendG (\v2.quorate.v1.AddFriendH\01
\rdecide_friendH (\v2.quorate.v1.DecideFriendH\03
remove_friendsI (\v2.quorate.v1.RemoveFriendsH\0-
\vblock_usersJ (\v2.quorate.v1.BlockUsersH\0+

set_friendK (\v2.quorate.v1.SetFriendH\01
\rlist_contactsL (\v2.quorate.v1.ListContactsH\0)
	kick_userM (\v2.quorate.v1.KickUserH\0+

start_callx (\v2.quorate.v1.StartCallH\0-
\vaccept_cally (\v2.quorate.v1.AcceptCallH\0-
\vreject_callz (\v2.quorate.v1.RejectCallH\0-
\vcancel_call{ (\v2.quorate.v1.CancelCallH\0'
\bget_call| (\v2.quorate.v1.GetCallH\0+

list_calls} (\v2.quorate.v1.ListCallsH\02
get_call_token~ (\v2.quorate.v1.GetCallTokenH\0/
\flist_threadsi (\v2.quorate.v1.ListThreadsH\01
\rfollow_threadj (\v2.quorate.v1.FollowThreadH\06
mark_thread_readk (\v2.quorate.v1.MarkThreadReadH\0@
list_thread_followersl (\v2.quorate.v1.ListThreadFollowersH\0/
\fcreate_topicm (\v2.quorate.v1.CreateTopicH\01
\rdelete_topicsn (\v2.quorate.v1.DeleteTopicsH\0-
\vlist_topicso (\v2.quorate.v1.ListTopicsH\04
configure_room\x82 (\v2.quorate.v1.ConfigureRoomH\0(
\bget_room\x83 (\v2.quorate.v1.GetRoomH\04
set_attributes\x84 (\v2.quorate.v1.SetAttributesH\06
change_counters\x85 (\v2.quorate.v1.ChangeCountersH\00
\flist_viewers\x86 (\v2.quorate.v1.ListViewersH\00
\fmark_viewers\x87 (\v2.quorate.v1.MarkViewersH\06
prepare_forward\xA0 (\v2.quorate.v1.PrepareForwardH\0,

get_merged\xA1 (\v2.quorate.v1.GetMergedH\05
search_messages\\ (\v2.quorate.v1.SearchMessagesH\03
search_friends] (\v2.quorate.v1.SearchFriendsH\01
\rsearch_groups^ (\v2.quorate.v1.SearchGroupsH\03
search_members_ (\v2.quorate.v1.SearchMembersH\0/
\flist_devicesN (\v2.quorate.v1.ListDevicesH\0'
\bsign_outO (\v2.quorate.v1.SignOutH\01
\rrefresh_tokenP (\v2.quorate.v1.RefreshTokenH\03
set_foregroundQ (\v2.quorate.v1.SetForegroundH\0/
\fbegin_uploadR (\v2.quorate.v1.BeginUploadH\01
\rfinish_uploadS (\v2.quorate.v1.FinishUploadH\02
get_file_linksT (\v2.quorate.v1.GetFileLinksH\03
append_messaged (\v2.quorate.v1.AppendMessageH\0/
\fstop_messagee (\v2.quorate.v1.StopMessageH\0+

get_streamf (\v2.quorate.v1.GetStreamH\0B
op"\xEE
\bResponse

id ("
error (\v2.quorate.v1.ErrorH\0 
done
 (\v2.quorate.v1.DoneH\00
\fconversation\v (\v2.quorate.v1.ConversationH\05
\rconversations\f (\v2.quorate.v1.ConversationPageH\0)
\x07members\r (\v2.quorate.v1.MemberPageH\0 
sent (\v2.quorate.v1.SentH\0(
\bappended2 (\v2.quorate.v1.AppendedH\0)
stream3 (\v2.quorate.v1.StreamStateH\0+
\bmessages (\v2.quorate.v1.MessagePageH\0#
log (\v2.quorate.v1.LogBatchH\0&
\x07cursors (\v2.quorate.v1.CursorsH\0&
\x07unreads (\v2.quorate.v1.UnreadsH\0,

subscribed (\v2.quorate.v1.SubscribedH\09
conversation_list (\v2.quorate.v1.ConversationListH\0"
asked (\v2.quorate.v1.AskedH\04
\rjoin_requests (\v2\x1B.quorate.v1.JoinRequestPageH\0#
bans (\v2.quorate.v1.BanPageH\0%
users (\v2.quorate.v1.UserPageH\0,

extensions (\v2.quorate.v1.ExtensionsH\0(
\breceipts (\v2.quorate.v1.ReceiptsH\0*
	scheduledF (\v2.quorate.v1.ScheduledH\03
scheduled_pageG (\v2.quorate.v1.ScheduledPageH\0%
chats\x1B (\v2.quorate.v1.ChatPageH\0$
labels (\v2.quorate.v1.LabelsH\0(
people (\v2.quorate.v1.PeoplePageH\0/
\fcall_started; (\v2.quorate.v1.CallStartedH\0 
call< (\v2.quorate.v1.CallH\0%
calls= (\v2.quorate.v1.CallListH\0+

call_token> (\v2.quorate.v1.CallTokenH\0)
\x07threads5 (\v2.quorate.v1.ThreadPageH\0'
topics6 (\v2.quorate.v1.TopicPageH\0%
room@ (\v2.quorate.v1.RoomStateH\0(
\bcountersA (\v2.quorate.v1.CountersH\0)
\x07viewersB (\v2.quorate.v1.ViewerPageH\07
prepared_forwardL (\v2\x1B.quorate.v1.PreparedForwardH\03
found_messages* (\v2.quorate.v1.FoundMessagesH\0/
\ffound_groups+ (\v2.quorate.v1.FoundGroupsH\01
\rfound_members, (\v2.quorate.v1.FoundMembersH\0)
\x07devices (\v2.quorate.v1.DeviceListH\0*
	refreshed (\v2.quorate.v1.RefreshedH\0$
upload  (\v2.quorate.v1.UploadH\0'
\buploaded! (\v2.quorate.v1.ElementH\0+

file_links" (\v2.quorate.v1.FileLinksH\0B\b
result"<
Done
offset ($
\x07skipped (\v2.quorate.v1.Skipped"<
\x07Skipped
\x07subject (	 
error (\v2.quorate.v1.Error"\x84
CreateConversation
kind (2.quorate.v1.Kind\f
name (	
\x07members (	
unique (\b

id (	B

properties (\v2..quorate.v1.CreateConversation.PropertiesEntry
\vttl_seconds\x07 (\r
join\b (2.quorate.v1.Join"
preset	 (2.quorate.v1.Preset"
policy
 (\v2.quorate.v1.Policy
\bmanagers\v (	\r
owner\f (	1
PropertiesEntry\v
key (	\r
value (\f:8"8
GetConversation
\fconversation (	
\x07members (\r"\xD6
\fConversation

id (	\f
name (	
kind (2.quorate.v1.Kind
\x07creator (	
created_millis (
updated_millis (
\x07members\x07 (	
\fmember_count\b (\r
\blast_seq	 (
\vlast_offset
 (\x1B
last_message_millis\v (<

properties\f (\v2(.quorate.v1.Conversation.PropertiesEntry
unique\r (\b
expires_millis (
\x07existed (\b\r
muted (\b
disappear_secondsX (\r
join (2.quorate.v1.Join"
policy (\v2.quorate.v1.Policy$
\x07skipped (\v2.quorate.v1.Skipped
\x07changes (\f
	communityA (	1
PropertiesEntry\v
key (	\r
value (\f:8"1
ListConversations\r
after (	\r
limit (\r"M
ConversationPage+
\vmemberships (\v2.quorate.v1.Membership\f
next (	"P

Membership
\fconversation (	
\rjoined_offset (
\rjoined_millis ("\xD5
UpdateConversation
\fconversation (	
name (	H\0\x884
set (\v2'.quorate.v1.UpdateConversation.SetEntry\r
unset (	
muted (\bH\x88*
\bSetEntry\v
key (	\r
value (\f:8B\x07
_nameB\b
_muted"+
DestroyConversation
\fconversation (	"1

AddMembers
\fconversation (	\r
users (	"D
\rRemoveMembers
\fconversation (	\r
users (	
reason\` (	"a
\vListMembers
\fconversation (	\r
after (	\r
limit (\r
role (2.quorate.v1.Role"?

MemberPage#
\x07members (\v2.quorate.v1.Member\f
next (	"\x8C
Member\f
user (	
role (2.quorate.v1.Role
\bnickname (	
\rjoined_millis (
\rjoined_offset (
muted_until_millis (\r
title\x07 (	6

properties\b (\v2".quorate.v1.Member.PropertiesEntry1
PropertiesEntry\v
key (	\r
value (\f:8"M
\x07SetRole
\fconversation (	\f
user (	
role (2.quorate.v1.Role"L
Mute
\fconversation (	\r
users (	
\x07seconds (\r
unmute (\b":
BlockConversation
\fconversation (	
\x07unblock (\b"/
\bSetQuiet
\fconversation (	\r
quiet (\b"\xC2
	SetDevice

id (	
\x07service (	\r
token (	
\x07profile (	\r
topic (	
\x07sandbox (\b
p256dh\x07 (	\f
auth\b (	
\vquiet_hours	 (	
	time_zone
 (	

voip_tokenK (	"
\fRemoveDevice

id (	"\xB4
\vSendMessage
\fconversation (	\f
body (\f
\fcontent_type (	
\bmentions (	
\vmention_all (\b
\x07targets (	
	transient\x07 (\b\f
push\b (	%
\belements	 (\v2.quorate.v1.Element
	client_id
 (	
custom\v (\f
\breply_to\f (	\r
quote\r (	
threadA (	
\fask_receipts (\b
	uncounted (\b
\bunlisted (\b

extensible (\b
	forwarded (\b&
\bpriorityP (2.quorate.v1.Priority
pollX (\v2.quorate.v1.Poll
disappear_secondsY (\r
\bplatform (	-
\fpush_options (\v2.quorate.v1.PushOptions
	streaming< (\b"e
\vPushOptions
\bdisabled (\b\r
title (	
\vdescription (	\f
data (	

keep_badge (\b"I
Sent

id (	\v
seq (
offset (
timestamp_millis ("\xF5
\vEditMessage
\fconversation (	

id (	\f
body (\f
\fcontent_type (	
\bmentions (	
\vmention_all (\b
if_edited_millis\x07 (H\0\x88
custom\b (\fH\x88%
\belements	 (\v2.quorate.v1.ElementB
_if_edited_millisB	
\x07_custom"1
\rRecallMessage
\fconversation (	

id (	"\xD4
\x07History
\fconversation (	
\bfrom_seq (
\bupto_seq (
\foldest_first (\b\r
limit (\r
at_least_offset (
\vfrom_millis\x07 (
\vupto_millis\b (
threadA (	
without_repliesB (\b"{
\vMessagePage%
\bmessages (\v2.quorate.v1.Message\f
more (\b
\blast_seq (
\vlast_offset (
\bnext_seq ("\xB1\x07
\x07Message

id (	\v
seq (
offset (
\fconversation (	\f
from (	
timestamp_millis (\f
body\x07 (\f
\fcontent_type\b (	
\bmentions	 (	
\vmention_all
 (\b
\x07targets\v (	
\redited_millis\f (
\brecalled\r (\b
	transient (\b%
\belements (\v2.quorate.v1.Element
	client_id (	
custom (\f 
reply (\v2.quorate.v1.Reply
threadA (	1
thread_summaryB (\v2.quorate.v1.ThreadSummary
\rasks_receipts (\b
	uncounted (\b
\bunlisted (\b

extensible (\b
	forwarded (\b&
\bpriorityP (2.quorate.v1.Priority
pollX (\v2.quorate.v1.Poll-
\fpoll_resultsY (\v2.quorate.v1.PollResults
disappears_millisZ (
\vdisappeared[ (\b
\bplatform (	"
sender (\v2.quorate.v1.Sender
callK (\v2.quorate.v1.Call
editor (	'
	reactions\x1B (\v2.quorate.v1.Reaction
pinned (\b
	streaming< (\b)

stream_end= (2.quorate.v1.StreamEnd
	truncated> (\b"
LogRef
\fconversation (	"a
\x07ReadLog
log (\v2.quorate.v1.LogRef\r
after (\r
limit (\r
at_least_offset ("\x9C
\bLogBatch
log (\v2.quorate.v1.LogRef\r
after (\f
upto (%
\x07entries (\v2.quorate.v1.LogEntry\f
last (
behind (\b\r
ended\x07 (\b"\xAA
\bLogEntry
offset (
timestamp_millis (\r
actor (	&
\x07message
 (\v2.quorate.v1.MessageH\0%
edited\v (\v2.quorate.v1.MessageH\0'
\brecalled\f (\v2.quorate.v1.MessageH\03
\rmembers_added\r (\v2.quorate.v1.MembersChangedH\05
members_removed (\v2.quorate.v1.MembersChangedH\0/
\frole_changed (\v2.quorate.v1.RoleChangedH\0+
\x07created (\v2.quorate.v1.ConversationH\0+
\x07updated (\v2.quorate.v1.ConversationH\0*
	destroyed (\v2.quorate.v1.DestroyedH\0)
muted (\v2.quorate.v1.MutesChangedH\0+
\x07unmuted (\v2.quorate.v1.MutesChangedH\0)
banned (\v2.quorate.v1.BansChangedH\0+
\bunbanned (\v2.quorate.v1.BansChangedH\0*
policy_changed (\v2.quorate.v1.DoneH\05
members_changed (\v2.quorate.v1.MembersChangedH\0&
\x07reacted (\v2.quorate.v1.ReactedH\0*
\bextended (\v2.quorate.v1.ExtensionsH\0$
pinned\x1B (\v2.quorate.v1.PinnedH\0)
	call_stepK (\v2.quorate.v1.CallStepH\03
thread_changedA (\v2.quorate.v1.ThreadChangedH\01
\rthread_cursorB (\v2.quorate.v1.ThreadCursorH\01
\rtopic_changedC (\v2.quorate.v1.TopicChangedH\0;
attributes_changedP (\v2.quorate.v1.AttributesChangedH\00
counters_changedQ (\v2.quorate.v1.CountersH\0(
votedX (\v2.quorate.v1.PollChangedH\0.
\vpoll_closedY (\v2.quorate.v1.PollChangedH\07
disappearing_setZ (\v2\x1B.quorate.v1.DisappearingSetH\00
schedule_failed[ (\v2.quorate.v1.ScheduledH\0$
hidden (\v2.quorate.v1.HiddenH\0&
\x07cleared (\v2.quorate.v1.ClearedH\0&
\x07trimmed2 (\v2.quorate.v1.TrimmedH\0*
	rewritten3 (\v2.quorate.v1.RewrittenH\0$
joined (\v2.quorate.v1.JoinedH\0 
left (\v2.quorate.v1.LeftH\0)
	tag_taken  (\v2.quorate.v1.TagTakenH\0$
kicked! (\v2.quorate.v1.KickedH\0&
\x07blocked" (\v2.quorate.v1.BlockedH\01
join_requested# (\v2.quorate.v1.JoinRequestH\0/
\fjoin_decided$ (\v2.quorate.v1.JoinRequestH\0.
contact_changed% (\v2.quorate.v1.ContactH\0+
profile_changed& (\v2.quorate.v1.DoneH\0/
\fcall_changedL (\v2.quorate.v1.CallChangedH\07
schedule_changed\\ (\v2\x1B.quorate.v1.ScheduleChangedH\0-
\vown_changed' (\v2.quorate.v1.OwnChangedH\0B
what"\x1B
\x07Trimmed
\bupto_seq ("/
	Rewritten
\bfrom_seq (
\bupto_seq ("/
MembersChanged\r
users (	
reason\` (	";
\vRoleChanged\f
user (	
role (2.quorate.v1.Role"3
\fMutesChanged\r
users (	
\funtil_millis ("
	Destroyed
\x07expired (\b":
Joined
\fconversation (	
offset (

by (	"[
Left
\fconversation (	
offset (

by (	
	destroyed (\b
reason\` (	"6
\bTagTaken\v
tag (	\r
login (
device (	"^
Kicked
device (	
reason (	
except (	$
ended (2.quorate.v1.EndReason"2
\x07Blocked
\fconversation (	
	unblocked (\b"\x96
Events"
logs (\v2.quorate.v1.LogBatch(
\x07cursors (\v2.quorate.v1.CursorMoved'

transients (\v2.quorate.v1.Message%
\breceipts (\v2.quorate.v1.Receipt'
chats (\v2.quorate.v1.ChatsChanged"
people (\v2.quorate.v1.Person!
pieces< (\v2.quorate.v1.Piece"Z
\vCursorMoved
\fconversation (	\f
user (	
\bread_seq (
\rdelivered_seq ("Y

MoveCursor
\fconversation (	
\bread_seq (
\rdelivered_seq (\f
lazy (\b"1

GetCursors
\fconversation (	\r
after (	"<
\x07Cursors#
\x07cursors (\v2.quorate.v1.Cursor\f
next (	"T
Cursor\f
user (	
\bread_seq (
\rdelivered_seq (
\vread_millis (""
	GetUnread
\rconversations (	".
\x07Unreads#
\x07unreads (\v2.quorate.v1.Unread"\x9B
Unread
\fconversation (	\r
count (
	mentioned (\b
\bread_seq (
\blast_seq ( 
error (\v2.quorate.v1.Error
\vlast_offset\x07 ("4
	Subscribe'
	positions (\v2.quorate.v1.Position"L
\bPosition
log (\v2.quorate.v1.LogRef\r
after (
\bfrom_end (\b"5

Subscribed'
logs (\v2.quorate.v1.SubscribedLog"\x81
\rSubscribedLog
log (\v2.quorate.v1.LogRef 
error (\v2.quorate.v1.Error\f
last (\r
after (
\bread_seq ("/
\vUnsubscribe 
logs (\v2.quorate.v1.LogRef"!
	EnterRoom
\fconversation (	"!
	LeaveRoom
\fconversation (	"\x81
\rConfigureRoom
\fconversation (	 
messages_per_second (\rH\0\x88 
\x07writers (2.quorate.v1.WhoB
_messages_per_second"-
\x07GetRoom
\fconversation (	\f
keys (	"\xED
	RoomState
offset ()

attributes (\v2.quorate.v1.Attribute5
\bcounters (\v2#.quorate.v1.RoomState.CountersEntry\x1B
messages_per_second (\r 
\x07writers (2.quorate.v1.Who/
\rCountersEntry\v
key (	\r
value (:8"Z
	Attribute\v
key (	\r
value (	
\x07version (H\0\x88
\x07removed (\bB

\b_version"^
\rSetAttributes
\fconversation (	&
\x07changes (\v2.quorate.v1.Attribute
\x07replace (\b";
AttributesChanged&
\x07changes (\v2.quorate.v1.Attribute"\xF2
ChangeCounters
\fconversation (	0
add (\v2#.quorate.v1.ChangeCounters.AddEntry0
set (\v2#.quorate.v1.ChangeCounters.SetEntry
remove (	*
\bAddEntry\v
key (	\r
value (:8*
\bSetEntry\v
key (	\r
value (:8"k
\bCounters0
values (\v2 .quorate.v1.Counters.ValuesEntry-
\vValuesEntry\v
key (	\r
value (:8"c
\vListViewers
\fconversation (	\f
mark (\r\r
after (	\r
limit (\r

count_only (\b"Z
Viewer\f
user (	\f
name (	
avatar (	
\rjoined_millis (\r
marks (\r"N

ViewerPage\r
count (\r#
\x07viewers (\v2.quorate.v1.Viewer\f
next (	"P
\vMarkViewers
\fconversation (	\r
users (	\f
mark (\r
remove (\b"
\fCloseSession":
\vPermissions+
\vpermissions (2.quorate.v1.Permission"\xA5	
Policy"
preset (2.quorate.v1.Preset
join (2.quorate.v1.Join
invite (2.quorate.v1.Who
remove (2.quorate.v1.Who
speak (2.quorate.v1.Who
change (2.quorate.v1.Who
mute\x07 (2.quorate.v1.Who
ban\b (2.quorate.v1.Who
recall	 (2.quorate.v1.Who
edit
 (2.quorate.v1.Who
pin\v (2.quorate.v1.Who 
\x07approve\f (2.quorate.v1.Who$
\vmention_all\r (2.quorate.v1.Who 
\x07destroy (2.quorate.v1.Who"
	configure (2.quorate.v1.Who 
\x07appoint (2.quorate.v1.Who
past (\bH\0\x88
unread (\bH\x88
\bfindable (\bH\x88
\breceipts (\bH\x88

extensions (\bH\x88
\x07targets (\bH\x88
\bmanagers (\bH\x88
\fowner_leaves (\bH\x07\x88 
hide_member_changes\` (\bH\b\x88
\fmember_limit (\rH	\x88\x1B
recall_seconds (\rH
\x88
retention_seconds\x1B (\rH\v\x88,
roles (\v2.quorate.v1.Policy.RolesEntry
\fslow_seconds (\rH\f\x88E

RolesEntry\v
key (	&
value (\v2.quorate.v1.Permissions:8B\x07
_pastB	
\x07_unreadB\v
	_findableB\v
	_receiptsB\r
\v_extensionsB

\b_targetsB\v
	_managersB
\r_owner_leavesB
_hide_member_changesB
\r_member_limitB
_recall_secondsB
_retention_secondsB
\r_slow_seconds")
GetConversations
\rconversations (	"i
ConversationList/
\rconversations (\v2.quorate.v1.Conversation$
\x07skipped (\v2.quorate.v1.Skipped"E
	SetPolicy
\fconversation (	"
policy (\v2.quorate.v1.Policy"1
\vRequestJoin
\fconversation (	\f
text (	")
Asked
\x07pending (\b
\x07existed (\b"P

DecideJoin
\fconversation (	\f
user (	
accept (\b
reason (	"W
ListJoinRequests
\fconversation (	
\x07decided (\b\r
after (	\r
limit (\r"J
JoinRequestPage)
\brequests (\v2.quorate.v1.JoinRequest\f
next (	"\xAB
\vJoinRequest
\fconversation (	\f
user (	\f
text (	
\fasked_millis (
decided_millis (
\baccepted (\b

by\x07 (	
reason\b (	
unread	 (\b"0
MarkRequestsRead\f
join (\b
friend (\b"Y
Ban
\fconversation (	\r
users (	
\x07seconds (\r
reason (	\f
lift (\b"2
\vBansChanged\r
users (	
\funtil_millis (">
\bListBans
\fconversation (	\r
after (	\r
limit (\r"9
\x07BanPage 
bans (\v2.quorate.v1.Banned\f
next (	"^
Banned\f
user (	
\fsince_millis (
\funtil_millis (

by (	
reason (	"\xD9
	SetMember
\fconversation (	\f
user (	
\bnickname (	H\0\x88
title (	H\x88+
set (\v2.quorate.v1.SetMember.SetEntry\r
unset (	*
\bSetEntry\v
key (	\r
value (\f:8B\v
	_nicknameB\b
_title"1

GetMembers
\fconversation (	\r
users (	"\xA6
\x07Element
text (	H\0"
image (\v2.quorate.v1.MediaH\0"
audio (\v2.quorate.v1.MediaH\0"
video (\v2.quorate.v1.MediaH\0!
file (\v2.quorate.v1.MediaH\0(
\blocation (\v2.quorate.v1.LocationH\0$
custom\x07 (\v2.quorate.v1.CustomH\0$
merged\` (\v2.quorate.v1.MergedH\0B
what"\x81
Media\v
url (	\f
name (	
format (	\f
size (\r
width (\r
height (\r
\x07seconds\x07 (
\x07file_id\b (	"b
\vBeginUpload
\fconversation (	\v
key (	\f
name (	\f
size (
\fcontent_type (	"c
Upload
\x07file_id (	\v
url (	
\breceived (
	part_size (
expires_millis ("5
\fFinishUpload
\fconversation (	
\x07file_id (	"6
\fGetFileLinks
\fconversation (	
\bfile_ids (	"V
	FileLinks#
links (\v2.quorate.v1.FileLink$
\x07skipped (\v2.quorate.v1.Skipped"\xC0
\bFileLink
\x07file_id (	\f
name (	
expires_millis ()
\boriginal (\v2.quorate.v1.FileVariant*
	thumbnail (\v2.quorate.v1.FileVariant&
large (\v2.quorate.v1.FileVariant"]
\vFileVariant\v
url (	
\fcontent_type (	\f
size (\r
width (\r
height (\r"(
Merged
\x07file_id (	\r
count (\r"n
PrepareForward
\fconversation (	\v
key (	*
\x07sources (\v2.quorate.v1.ForwardSource\r
merge (\b"2
\rForwardSource
\fconversation (	\v
ids (	"{
PreparedForward
\x07pending (\b#
merged (\v2.quorate.v1.Element\f
body (\f
\fcontent_type (	
custom (\f"S
	GetMerged
\fconversation (	
\x07file_id (	
\bfrom_seq (\r
limit (\r"/
\bLocation
\blatitude (
	longitude ("$
Custom\f
type (	\f
data (	"/
Reply

id (	\v
seq (\r
quote (	"X
Sender\f
name (	
avatar (	
\bnickname (	
role (2.quorate.v1.Role"0
\vGetMessages
\fconversation (	\v
ids (	"H
React
\fconversation (	

id (	\r
emoji (	
remove (\b"5
\bReaction\r
emoji (	\r
count (\r\v
own (\b"Q
\x07Reacted

id (	\v
seq (\r
emoji (	
\x07removed (\b\r
count (\r"]
\fListReactors
\fconversation (	

id (	\r
emoji (	\r
after (	\r
limit (\r"'
\bUserPage\r
users (	\f
next (	"h
\rSetExtensions
\fconversation (	

id (	&
\x07changes (\v2.quorate.v1.Extension\r
clear (\b"Z
	Extension\v
key (	\r
value (	
\x07version (H\0\x88
\x07removed (\bB

\b_version"a

Extensions

id (	\v
seq ()

extensions (\v2.quorate.v1.Extension
\x07cleared (\b"1
\rGetExtensions
\fconversation (	

id (	"1
\fSendReceipts
\fconversation (	\v
ids (	"0
\vGetReceipts
\fconversation (	\v
ids (	"1
\bReceipts%
\breceipts (\v2.quorate.v1.Receipt"X
\x07Receipt
\fconversation (	

id (	\v
seq (\f
read (\r
\baudience (\r"]
\vListReaders
\fconversation (	

id (	
unread (\b\r
after (	\r
limit (\r"=

PinMessage
\fconversation (	

id (	\r
unpin (\b"3
Pinned

id (	\v
seq (
\bunpinned (\b""

ListPinned
\fconversation (	"G
\rThreadSummary
\x07replies (
\blast_seq (
\vlast_millis ("T
\rThreadChanged

id (	\v
seq (*
\x07summary (\v2.quorate.v1.ThreadSummary"L
\fThreadCursor

id (	\v
seq (
	following (\b
\bread_seq ("s
\vListThreads
\fconversation (	
thread (	
\bfollowed (\b
unread (\b\r
after (	\r
limit (\r"?

ThreadPage#
\x07threads (\v2.quorate.v1.Thread\f
next (	"s
Thread!
root (\v2.quorate.v1.Message
	following (\b
\bread_seq (
unread (
	mentioned (\b"F
\fFollowThread
\fconversation (	
thread (	
\bunfollow (\b"H
MarkThreadRead
\fconversation (	
thread (	
\bread_seq ("Y
ListThreadFollowers
\fconversation (	
thread (	\r
after (	\r
limit (\r"\xAE
\vCreateTopic
\fconversation (	\f
name (	;

properties (\v2'.quorate.v1.CreateTopic.PropertiesEntry\v
key (	1
PropertiesEntry\v
key (	\r
value (\f:8"A
\fDeleteTopics
\fconversation (	
topics (	\v
all (\b"P

ListTopics
\fconversation (	
topics (	\r
after (	\r
limit (\r"b
	TopicPage!
topics (\v2.quorate.v1.Topic\f
next (	$
\x07skipped (\v2.quorate.v1.Skipped"\xB3
Topic.
\fconversation (\v2.quorate.v1.Conversation!
last (\v2.quorate.v1.Message
unread (
	mentioned (\b
\bread_seq ("
notify (2.quorate.v1.Notify"F
\fTopicChanged\r
topic (	'
change (2.quorate.v1.TopicChange"d
\rAppendMessage
\fconversation (	

id (	
at (\rH\0\x88\f
text (	\v
end (\bB
_at":
\bAppended
length (\rH\0\x88
offset (B	
\x07_length"/
\vStopMessage
\fconversation (	

id (	"-
	GetStream
\fconversation (	

id (	"e
\vStreamState
length (\rH\0\x88$
\x07message (\v2.quorate.v1.Message
\bwithheld (	B	
\x07_length"P
Piece
\fconversation (	

id (	\v
seq (

at (\r\f
text (	"e
Poll
\bquestion (	
\x07options (	
\bmultiple (\b
	anonymous (\b
\rcloses_millis ("J
\vPollResults
counts (\r
voters (\r
closed (\b\v
own (\r"a
\vPollChanged

id (	\v
seq ((
\x07results (\v2.quorate.v1.PollResults
\x07options (\r"9
Vote
\fconversation (	

id (	
\x07options (\r"-
	ClosePoll
\fconversation (	

id (	"\\

ListVoters
\fconversation (	

id (	
option (\r\r
after (	\r
limit (\r"|
ScheduleMessage
\fconversation (	(
\x07message (\v2.quorate.v1.SendMessage
\vsend_millis (
\fscheduled_id ("\x80
	Scheduled
\fscheduled_id (
\vsend_millis ($
\x07message (\v2.quorate.v1.Message"
\x07failure (\v2.quorate.v1.Error"=
CancelScheduled
\fconversation (	
\fscheduled_id ("4
\rListScheduled
\fconversation (	\r
after (	"G
\rScheduledPage(
	scheduled (\v2.quorate.v1.Scheduled\f
next (	"7
ScheduleChanged
\fconversation (	
failed (\b"8
SetDisappearing
\fconversation (	
\x07seconds (\r""
DisappearingSet
\x07seconds (\r"\xC5
Chat
\fconversation (	
kind (2.quorate.v1.Kind"
preset (2.quorate.v1.Preset\r
title (	
avatar (	\f
peer (	
\fmember_count\x07 (\r!
last\b (\v2.quorate.v1.Message
unread	 (%
\bmentions
 (\v2.quorate.v1.Mention
\bread_seq\v (
\vlast_offset\f (
\ractive_millis\r ("
notify (2.quorate.v1.Notify
pinned (\b\r
marks (\r
draft (	
\fdraft_millis (
\x07folders (	
\x07deleted (\b"2
\x07Mention\v
seq (\r
named (\b\v
all (\b"&
Totals
unread (\f
loud ("\x97
	ListChats\r
after (	\r
limit (\r 
scope (2.quorate.v1.Scope\r
marks (
folder (	
\fwith_deleted (\b
\rconversations\x07 (	"]
\bChatPage
chats (\v2.quorate.v1.Chat\f
next (	"
totals (\v2.quorate.v1.Totals")

WatchChats\r
limit (\r\f
stop (\b"~
\fChatsChanged
chats (\v2.quorate.v1.Chat\f
gone (	"
totals (\v2.quorate.v1.Totals\r
reset (\b\f
next (	"}
\bSetChats
\rconversations (	
pinned (\bH\0\x88\f
mark (
unmark (
draft (	H\x88B	
\x07_pinnedB\b
_draft"F
	SetNotify
\rconversations (	"
notify (2.quorate.v1.Notify"1
\fHideMessages
\fconversation (	\v
ids (	"
Hidden\f
seqs ("9
\fClearHistory
\fconversation (	
\vdelete_chat (\b"\x1B
\x07Cleared
\bupto_seq ("/
\vMarkAllRead 
scope (2.quorate.v1.Scope"\x8B
\vChangeLabel 
shelf (2.quorate.v1.Shelf\f
name (	
create (\b
rename (	
\x07destroy (\b\v
add (	
remove\x07 (	"\f

ListLabels"/
Labels
\x07folders (	
\ffriend_lists (	"J

OwnChanged
\x07folders (\b
\ffriend_lists (\b
\rrequests_read (\b"\xAF

SetProfile\f
user (	
name (	H\0\x88
avatar (	H\x88,
set (\v2.quorate.v1.SetProfile.SetEntry\r
unset (	&
\bbefriend (2.quorate.v1.Befriend&
\bpresence\x07 (2.quorate.v1.Audience
barred\b (\bH\x88*
\bSetEntry\v
key (	\r
value (\f:8B\x07
_nameB	
\x07_avatarB	
\x07_barred"\x8B
\x07Profile\f
name (	
avatar (	7

properties (\v2#.quorate.v1.Profile.PropertiesEntry&
\bbefriend (2.quorate.v1.Befriend&
\bpresence (2.quorate.v1.Audience
barred (\b
updated_millis\x07 (1
PropertiesEntry\v
key (	\r
value (\f:8"S
\bPresence"
online (2.quorate.v1.Online
\vseen_millis (
status (	"\x1B
	SetStatus
status (	"\xD0
\x07Contact\f
user (	
friend (\b
\x07reverse (\b
\x07blocked (\b'
sent (\v2.quorate.v1.FriendRequest+
\breceived (\v2.quorate.v1.FriendRequest
\fsince_millis\x07 (
source\b (	
remark	 (	\r
lists
 (	7

properties\v (\v2#.quorate.v1.Contact.PropertiesEntry1
PropertiesEntry\v
key (	\r
value (\f:8"S
\rFriendRequest\f
text (	
source (	
\fasked_millis (
unread (\b"\x9D
Person\f
user (	$
\x07profile (\v2.quorate.v1.Profile&
\bpresence (\v2.quorate.v1.Presence$
\x07contact (\v2.quorate.v1.Contact
	unwatched (\b">

PeoplePage"
people (\v2.quorate.v1.Person\f
next (	"
	GetPeople\r
users (	"u
\vWatchPeople\v
add (	
remove (	\r
clear (\b
\x07friends (\bH\0\x88
report_unwatched (\bB

\b_friends"
\bOpenPair\f
user (	"f
	AddFriend\f
user (	\f
text (	
source (	
\x07one_way (\b
remark (	\f
list (	"=
\fDecideFriend\f
user (	
accept (\b
\x07one_way (\b"/
\rRemoveFriends\r
users (	
\x07one_way (\b",

BlockUsers\r
users (	
\x07unblock (\b"\xA1
	SetFriend\f
user (	
remark (	H\0\x88+
set (\v2.quorate.v1.SetFriend.SetEntry\r
unset (	*
\bSetEntry\v
key (	\r
value (\f:8B	
\x07_remark"b
\fListContacts&
\brelation (2.quorate.v1.Relation\f
list (	\r
after (	\r
limit (\r"\xDA
SearchMessages\r
query (	
\fconversation (	
	match_any (\b
\x07senders (	&
types (2.quorate.v1.MessageType
\fsince_millis (
\funtil_millis\x07 (\r
after\b (	\r
limit	 (\r\r
count\` (\b"l
\rFoundMessages%
\bmessages (\v2.quorate.v1.Message\f
next (	&
counts\` (\v2.quorate.v1.MatchCount"V

MatchCount
\fconversation (	\r
count (\r#
newest (\v2.quorate.v1.Message"x
\rSearchFriends\r
query (	
	match_any (\b'
fields (2.quorate.v1.SearchField\r
after (	\r
limit (\r"w
\fSearchGroups\r
query (	
	match_any (\b'
fields (2.quorate.v1.SearchField\r
after (	\r
limit (\r"L
\vFoundGroups/
\rconversations (\v2.quorate.v1.Conversation\f
next (	"\x8E
\rSearchMembers\r
query (	
	match_any (\b'
fields (2.quorate.v1.SearchField\r
after (	\r
limit (\r
\fconversation (	"F
\fFoundMembers(
\x07members (\v2.quorate.v1.FoundMember\f
next (	"k
\vFoundMember
\fconversation (	"
member (\v2.quorate.v1.Member"
person (\v2.quorate.v1.Person"8
\bKickUser\f
user (	
device (	
reason (	"\xC2
Call

id (	
\fconversation (	
caller (	%
\binvitees (\v2.quorate.v1.Invitee\f
data (	\r
video (\b
\vonline_only\x07 (\b
started_millis\b (
deadline_millis	 ("K
\x07Invitee\f
user (	$
state (2.quorate.v1.CallState\f
data (	"\xAA
	StartCall
\fconversation (	\r
users (	\f
data (	\r
video (\b
timeout_seconds (\r
\vonline_only (\b-
\fpush_options\x07 (\v2.quorate.v1.PushOptions"2
\vCallStarted

id (	
deadline_millis ("A

AcceptCall
\fconversation (	
\x07call_id (	\f
data (	"A

RejectCall
\fconversation (	
\x07call_id (	\f
data (	"A

CancelCall
\fconversation (	
\x07call_id (	\f
data (	"0
\x07GetCall
\fconversation (	
\x07call_id (	"!
	ListCalls
\fconversation (	"+
\bCallList
calls (\v2.quorate.v1.Call"5
\fGetCallToken
\fconversation (	
\x07call_id (	"M
	CallToken\v
url (	\f
room (	\r
token (	
expires_millis ("P
\bCallStep
\x07call_id (	$
state (2.quorate.v1.CallState\r
users (	"4
\vCallChanged
\fconversation (	
\x07call_id (	"\x1B
\vListDevices\f
user (	"1

DeviceList#
\x07devices (\v2.quorate.v1.Device"\xA4
Device\f
name (	
\bplatform (	\r
agent (	
signed_in_millis (
last_login_millis (
	connected (\b

foreground\x07 (\b
\x07current\b (\b"7
\x07SignOut\f
user (	
device (	
others (\b"
\fRefreshToken\r
token (	"Q
	Refreshed
\rsession_token (	
expires_millis (
\rserver_millis ("#
\rSetForeground

foreground (\b*\`
Kind
KIND_UNSPECIFIED\0

KIND_BASIC\r
	KIND_ROOM
\vKIND_SYSTEM
KIND_TEMPORARY*c
Join
JOIN_UNSPECIFIED\0
\vJOIN_ANYONE
\fJOIN_INVITED
\rJOIN_APPROVAL
\vJOIN_NOBODY*O
Role
ROLE_UNSPECIFIED\0
\vROLE_MEMBER
\fROLE_MANAGER

ROLE_OWNER*Y
\bPriority
PRIORITY_NORMAL\0
\rPRIORITY_HIGH
\fPRIORITY_LOW
PRIORITY_LOWEST*\x90
Preset
PRESET_UNSPECIFIED\0
\vPRESET_WORK
\rPRESET_PUBLIC
PRESET_MEETING
PRESET_COMMUNITY
\vPRESET_LIVE
\vPRESET_PAIR*W
Who
WHO_UNSPECIFIED\0\v
\x07WHO_APP\r
	WHO_OWNER
\vWHO_MANAGER

WHO_MEMBER*\xA0

Permission
PERMISSION_UNSPECIFIED\0
PERMISSION_INVITE
PERMISSION_REMOVE
PERMISSION_SPEAK
PERMISSION_CHANGE
PERMISSION_MUTE
PERMISSION_BAN
PERMISSION_RECALL\x07
PERMISSION_EDIT\b
PERMISSION_PIN	
PERMISSION_APPROVE

PERMISSION_MENTION_ALL\v*y
\vTopicChange
TOPIC_CHANGE_UNSPECIFIED\0
TOPIC_CHANGE_CREATED
TOPIC_CHANGE_UPDATED
TOPIC_CHANGE_DELETED*r
	StreamEnd
STREAM_END_UNSPECIFIED\0
STREAM_END_FINISHED
STREAM_END_STOPPED
STREAM_END_TIMED_OUT*V
Notify
NOTIFY_UNSPECIFIED\0

NOTIFY_ALL
\fNOTIFY_QUIET
NOTIFY_NOTHING*A
Scope
SCOPE_UNSPECIFIED\0
\vSCOPE_PAIRS
\fSCOPE_GROUPS*I
Shelf
SHELF_UNSPECIFIED\0
\rSHELF_FOLDERS
SHELF_FRIEND_LISTS*e
\bBefriend
BEFRIEND_UNSPECIFIED\0
BEFRIEND_APPROVAL
BEFRIEND_ANYONE
BEFRIEND_NOBODY*g
\bAudience
AUDIENCE_UNSPECIFIED\0
AUDIENCE_EVERYBODY
AUDIENCE_FRIENDS
AUDIENCE_NOBODY*X
Online
ONLINE_UNSPECIFIED\0

ONLINE_YES
\vONLINE_AWAY
ONLINE_SIGNED_OUT*g
\bRelation
RELATION_UNSPECIFIED\0
RELATION_FRIENDS
RELATION_BLOCKED
RELATION_REQUESTS*\xEE
\vMessageType
MESSAGE_TYPE_UNSPECIFIED\0
MESSAGE_TYPE_TEXT
MESSAGE_TYPE_IMAGE
MESSAGE_TYPE_AUDIO
MESSAGE_TYPE_VIDEO
MESSAGE_TYPE_FILE
MESSAGE_TYPE_LOCATION
MESSAGE_TYPE_CUSTOM\x07
MESSAGE_TYPE_MERGED\`*\x8B
\vSearchField
SEARCH_FIELD_UNSPECIFIED\0
SEARCH_FIELD_ID
SEARCH_FIELD_NAME
SEARCH_FIELD_REMARK
SEARCH_FIELD_NICKNAME*\xA5
	CallState
CALL_STATE_UNSPECIFIED\0
CALL_STATE_RINGING
CALL_STATE_ACCEPTED
CALL_STATE_REJECTED
CALL_STATE_CANCELLED
CALL_STATE_TIMED_OUT*\xAE
	EndReason
END_REASON_UNSPECIFIED\0
END_REASON_KICKED
END_REASON_SIGNED_OUT
END_REASON_TAG_TAKEN\x1B
END_REASON_DEVICE_LIMIT
END_REASON_TOKEN_EXPIREDB$Z"github.com/quorate/quorate/wire/pbbproto3`)),vf=ps(Qp,0),_8=ps(Qp,1);var yu=ps(Qp,11);var R8=["internal","invalid","not_found","not_member","not_leader","unavailable","unauthenticated","forbidden","exists","gone","limit","storage_full","stale_route","start_over","too_old","conflict","m\
uted","closed","refused"];function A8(e){return R8.find(t=>t===e)}var H=class extends Error{constructor(n,r,i=""){super(r);this.code=n;this.op=i}code;op;name="QuorateError";unheard=!1;retryAfterMillis=0;ended=0};
function pn(e){let{code:t,text:n,op:r,retryAfterMillis:i,ended:a}=e;return Object.assign(new H(R8[t]??"internal",n,r),{retryAfterMillis:i,ended:a})}function gs(e){return e instanceof H&&e.ended!==0&&e.
ended!==5}function bs(e){return e instanceof H?e.retryAfterMillis:0}function zi(e){return e instanceof H?e.code:void 0}function gt(e,...t){return e instanceof H&&t.includes(e.code)}function Ui(e){return gt(
e,"not_leader","unavailable","stale_route","closed","storage_full")}function Ie(e){return e instanceof Error?e:new Error(String(e))}function Qr(){return new H("closed","closed by the caller")}function jn(e,t){let n=e.signal;"reason"in n||Object.assign(n,{reason:t}),e.abort(t)}function vu(e){return e?.reason??q8("AbortError","the operation was aborted")}function Pi(e){if(e?.aborted)throw vu(
e)}async function O8(e,t){let n=new AbortController,r=setTimeout(()=>jn(n,q8("TimeoutError","the operation timed out")),e);try{return await t(n.signal)}finally{clearTimeout(r)}}function q8(e,t){return Object.
assign(new Error(t),{name:e})}var ys=class{#e={};on(t,n){let r=this.#e[t]??=new Set;return r.add(n),()=>{r.delete(n)}}emit(t,n){for(let r of[...this.#e[t]??[]])try{r(n)}catch(i){queueMicrotask(()=>{throw i})}}};var at=class extends ys{constructor(n){super();this.client=n;this.on("change",()=>this.#t++)}client;#e=new AbortController;#t=0;#n=!1;#r;get version(){return this.#t}subscribe=n=>this.on("change",n);get signal(){
return this.#e.signal}close(){jn(this.#e,Qr())}listen(n,r){this.signal.addEventListener("abort",this.client.on(n,r))}forward(n,r){this.signal.addEventListener("abort",n.on(r,i=>this.emit(r,i)))}async attempt(n){
try{return await n}catch(r){!this.signal.aborted&&!this.client.error&&this.emit("error",Ie(r));return}}async save(n){if(this.#r=n,!this.#n){this.#n=!0;for(let r;r=this.#r;)this.#r=void 0,await this.attempt(
r());this.#n=!1}}};var Zp=2**31-1;function It(e){return Math.min(20*2**Math.max(e-1,0),2e3)/2*(1+Math.random())}function We(e,t){return new Promise(n=>{let r=()=>{clearTimeout(i),t?.removeEventListener("abort",r),n()},i=setTimeout(
r,t?.aborted?0:Math.min(e,Zp));t?.addEventListener("abort",r)})}function Qt(e,t){return t?new Promise((n,r)=>{let i=()=>r(Ie(vu(t)));t.aborted&&i(),t.addEventListener("abort",i),e.finally(()=>t.removeEventListener(
"abort",i)).then(n,r)}):e}var Tt=class{resolve;reject;promise=new Promise((t,n)=>{this.resolve=t,this.reject=n});constructor(){this.promise.catch(()=>{})}};function Sf(e,t){return Vn([e])<=t.serverMillis}function Vn(e){return e.reduce((t,n)=>n?.disappearsMillis?Math.min(t,Number(n.disappearsMillis)):t,1/0)}function Ef(e,t){if(Vn(e)>t.serverMillis)return e;
let n=new Set(e.filter(r=>Sf(r,t)).map(({seq:r})=>r));return e.filter(({seq:r})=>!n.has(r)).map(r=>r.reply&&n.has(r.reply.seq)?{...r,reply:{...r.reply,quote:""}}:r)}var Bi=class{constructor(t,n,r){this.
client=t;this.signal=n;this.onDue=r;let i=()=>clearTimeout(this.#e);n.addEventListener("abort",i),n.addEventListener("abort",t.on("ended",i))}client;signal;onDue;#e;set(t){if(clearTimeout(this.#e),t===
1/0||this.signal.aborted||this.client.error)return;let n=()=>Math.max(t-this.client.serverMillis,0);this.#e=setTimeout(()=>n()>0?this.set(t):this.onDue(),Math.min(n(),6e4))}};function Hi(e){let t=new WeakMap;return n=>{let r=t.get(n);return r===void 0&&t.set(n,r=e(n)),r}}var Su=1e3;async function Eu(e,t,n,r,i){let a=Math.min(t,Su),o=i&&i-1n,s=await e.history({limit:a,fromSeq:o,atLeastOffset:0n},r),{messages:l,lastOffset:u}=s;for(;s.more&&s.nextSeq>0n&&!n(l);)s=await e.
history({limit:a,fromSeq:s.nextSeq,atLeastOffset:u},r),l.push(...s.messages);return{messages:l.reverse(),more:s.more,offset:u,newerFrom:i}}async function Jp(e,t,n,r){let i=Math.min(t,Su),a=await e.history(
{limit:i,fromSeq:n,oldestFirst:!0,atLeastOffset:0n},r),o=n>1n?await e.history({limit:i,fromSeq:n-1n},r):{messages:[],more:!1};return{messages:[...o.messages.reverse(),...a.messages],more:o.more,newerFrom:a.
more?a.nextSeq:void 0,offset:a.lastOffset}}function Gi(e){return gt(e,"not_member","forbidden","not_found","gone")}function wf(e){return/^(.+)~t~[0-9a-f]{16}$/s.exec(e)?.[1]}function L8({what:e},{thread:t="",withoutReplies:n=!1}){return e.case==="message"&&(t!==""||n)&&e.value.thread!==t}function D8(e,t){return!t.
thread&&!t.withoutReplies?e:{async history(n={},r){let i=await e.history({...n,...t},r);for(;i.more&&i.messages.every(({seq:a})=>a===n.fromSeq);){let a=await e.history({...n,...t,fromSeq:i.nextSeq},r);
i.messages.push(...a.messages),i.more=a.more,i.nextSeq=a.nextSeq}return i}}}var Wp=200,WR=50,eA=5*6e4,eh=class extends at{constructor(n,r){super(n);this.store=r;if(this.#o=this.attempt(this.#a()),n.error)return;let i=()=>{this.#x()},a=setInterval(i,eA);this.listen("ended",()=>clearInterval(
a)),this.listen("connected",i),this.listen("chats",({gone:o})=>{this.#x(o)}),n.node&&i()}store;#e=new Map;#t=new Map;#n=new Set;#r=new Map;#i=new Bi(this.client,this.signal,()=>{this.#u()});#o;#l=!1;claim(n){
let r=i=>{let a=(this.#t.get(n)??0)+i;a>0?this.#t.set(n,a):this.#t.delete(n)};return r(1),()=>r(-1)}get(n){return this.store.get("timelines",n)}async put(n,{messages:r,more:i,offset:a}){await this.store.
put("timelines",n,{messages:r.slice(-Wp),more:i||r.length>Wp,offset:a}),this.#e.set(n,a),this.#s(n,Vn(r.slice(-Wp)))}async delete(n){await this.store.delete("timelines",n),this.#e.delete(n)}async#a(){
let n=(a,o)=>{a&&!this.#e.has(a)&&this.#e.set(a,o)},[r,i]=await Promise.all([this.store.all("timelines"),this.store.get("chats","list")]);for(let{messages:a,offset:o}of r){let s=a.at(-1)?.conversation;
s&&!this.#e.has(s)&&this.#s(s,Vn(a)),n(s,o)}if(r.some(({messages:a})=>a.at(-1)?.conversation===""))for(let{conversation:a}of i?.chats??[])await this.get(a)&&n(a)}#s(n,r){r!==(this.#r.get(n)??1/0)&&(r===
1/0?this.#r.delete(n):this.#r.set(n,r),this.#i.set(Math.min(...this.#r.values())))}async#u(){for(let[n,r]of[...this.#r]){if(r>this.client.serverMillis)continue;this.#s(n,1/0);let i=await this.attempt(
this.get(n));i&&Vn(i.messages)<1/0&&await this.attempt(this.put(n,{...i,messages:Ef(i.messages,this.client)}))}}async#x(n){await this.#o;let r=[...this.#e.keys()],i=r.filter(a=>n?.includes(wf(a)??""));
for(let a of[...n??r,...i])this.#e.has(a)&&!this.#t.has(a)&&this.#n.add(a);if(!this.#l){for(this.#l=!0;this.#n.size>0;){let a=[...this.#n].slice(0,WR);for(let o of a)this.#n.delete(o);await this.attempt(
this.#c(a))}this.#l=!1}}async#c(n){let{unreads:r}=await this.client.call("getUnread",{conversations:n});for(let{conversation:i,lastOffset:a,error:o}of r)(o||a!==this.#e.get(i))&&await this.attempt(this.#f(
i))}async#f(n){let r=await this.get(n);if(!r)return void this.#e.delete(n);let i=Math.max(r.messages.length,20),a=await Eu(this.client.conversation(n),i,({length:s})=>s>=i).catch(s=>{if(this.client.error||
!Gi(s))throw s}),o=await this.get(n);!o||o.offset!==r.offset||this.#t.has(n)||await(a?this.put(n,a):this.delete(n))}},tA=Hi(()=>new WeakMap);function Mf(e,t){let n=tA(e),r=n.get(t);return r||n.set(t,r=
new eh(e,t)),r}var nA=200,I8=Hi(()=>new Set);function th(e,t){return Number(t.pinned)-Number(e.pinned)||Number(t.activeMillis-e.activeMillis)||+(e.conversation<t.conversation)-+(e.conversation>t.conversation)}var wu=class extends at{chats=[];totals;current=!1;#e;#t;#n=new Bi(
this.client,this.signal,()=>this.#c());#r=new Map;#i;#o;#l=0;#a=0;#s=!1;constructor(t,{store:n,pageSize:r=50}={}){super(t),this.#e=n,this.#t=r,this.listen("chats",o=>this.#f(o));for(let o of["disconne\
cted","ended"])this.listen(o,()=>{this.current=!1,this.emit("change",void 0)});this.attempt(this.#u()),n&&this.forward(Mf(t,n),"error");let i=[...I8(t).add(this)],a=Math.max(...i.map(o=>o.#t));this.attempt(
t.call("watchChats",{limit:a}))}get more(){return this.#o!==void 0}get(t){return this.#r.get(t)}async loadMore(t){let[n,r]=[this.#i,this.#o];if(!n||!r)return;this.#a=Math.max(this.#a,this.#l+1);let i=await this.
client.call("listChats",{after:r.next,limit:this.#t},t);if(this.#o===r){for(let a of i.chats)n.has(a.conversation)||this.#r.set(a.conversation,a);this.#o=i.next?{next:i.next,last:i.chats.at(-1)??r.last}:
void 0,this.#l++,this.#m()}}close(){if(this.signal.aborted)return;super.close();let t=I8(this.client);t.delete(this),t.size===0&&this.attempt(this.client.call("watchChats",{stop:!0}))}async#u(){let t=await this.#e?.
get("chats","list");if(!(!t||this.#i)){if(this.#r=new Map(t.chats.map(n=>[n.conversation,n])),this.chats=t.chats,this.totals=t.totals,t.chats.some(({last:n})=>Sf(n,this.client)))return this.#c();this.#x(),
this.emit("change",void 0)}}#x(){this.#n.set(Vn([...this.#r.values()].map(({last:t})=>t)))}#c(){let t=n=>Sf(n.last,this.client)?{...n,last:void 0}:n;for(let[n,r]of this.#r)this.#r.set(n,t(r));this.chats=
this.chats.map(t),this.#m()}#f(t){if(t.reset&&(this.current=!0,this.#r.clear(),this.#i=new Set,this.#l=1,this.#o=t.next?{next:t.next,last:t.chats.at(-1)}:void 0),!!this.#i){for(let n of t.chats)this.#r.
set(n.conversation,n),this.#i.add(n.conversation);for(let n of t.gone)this.#r.delete(n),this.#i.add(n);this.totals=t.totals??this.totals,t.reset?this.attempt(this.#d()):this.#m()}}async#d(){let t=this.#i;
this.#s=!0;try{for(;this.#i===t&&this.more&&this.#l<this.#a;)await this.loadMore({signal:this.signal})}finally{this.#i===t&&(this.#s=!1,this.#m())}}#m(){if(this.#s)return;let t=this.#o?.last;this.chats=
[...this.#r.values()].filter(r=>!t||th(r,t)<=0).sort(th),this.#x();let n=this.#e;n&&this.save(()=>n.put("chats","list",{chats:this.chats.slice(0,nA),totals:this.totals})),this.emit("change",void 0)}};var nh=16*1024-34;function Tf(e){return new Oa().bytes(yf(vf,ds(vf,{body:e}))).finish()}function rh(e){return yf(yu,ds(yu,e))}function z8(e,t){return new Oa().fork().tag(vf.field.request.number,qe.LengthDelimited).
fork().raw(rh(e)).raw(t).join().join().finish()}function U8(e){let t=new fs(e),n=[];for(;t.pos<t.len;)n.push(bu(_8,t.bytes()));return n}var rA=64*2**20;function P8(e){for(let t=0;;){let n=t,r=0;for(let i=1;;i*=
128){let a=e[n++];if(a===void 0)return t;if(r+=a%128*i,r>rA||n-t>5)throw new Error("the node has sent a frame that is too large");if(a<128)break}if(n+r>e.length)return t;t=n+r}}var iA=[1e3,1011,1001,1002,1009],aA=1006,Cf=class{constructor(t){this.session=t;let n=t.closed.then(({closeCode:r=0})=>iA[r]??4e3+r,()=>aA);this.#n().catch(()=>this.close()).then(async()=>this.#r("clo\
se",{code:await n}))}session;binaryType="arraybuffer";#e=new EventTarget;#t;addEventListener(t,n){this.#e.addEventListener(t,n)}send(t){this.#t?.write(t).catch(()=>{})}close(){try{this.session.close()}catch{}}async#n(){
await this.session.ready;let t=await this.session.createBidirectionalStream(),n=t.readable.getReader();this.#t=t.writable.getWriter(),this.#r("open");let r=new Uint8Array(0),i=0;for(;;){let{done:a,value:o}=await n.
read();if(a)break;if(i+o.length>r.length){let l=new Uint8Array(2*i+o.length);l.set(r.subarray(0,i)),r=l}r.set(o,i),i+=o.length;let s=P8(r.subarray(0,i));s!==0&&(this.#r("message",{data:r.buffer.slice(
0,s)}),r=r.slice(s,i),i=r.length)}this.#t.close().catch(()=>{})}#r(t,n){this.#e.dispatchEvent(Object.assign(new Event(t),n))}};var B8="quorate.v1",oA=5*6e4,kf=class{constructor(t){this.options=t;if(this.#t=typeof t.webTransport=="object"?{...t.webTransport}:{},this.#e=t.WebSocket??globalThis.WebSocket,!this.#e)throw new H("in\
valid","this platform has no WebSocket: give one in the options")}options;#e;#t;#n=new Map;dial(t,n){return new ih(n,{webSocket:()=>new this.#e(t,B8),webTransport:()=>this.#r(t),avoidWebTransport:()=>this.#n.
set(t,Date.now()+oA),headStartMillis:this.#t.headStartMillis??0})}#r(t){if(!(this.options.webTransport??(!this.options.WebSocket&&/^wss:\/\/[^/@]+\/(ws)?$/.test(t)))||Date.now()<(this.#n.get(t)??0))return;
let{serverCertificateHashes:r}=this.#t;try{let i=`https://${new URL(t).host}/${B8}`;return new Cf(new WebTransport(i,{serverCertificateHashes:r}))}catch{return}}},ih=class{constructor(t,n){this.listener=
t;this.route=n;let r=n.webTransport();if(this.#t=!!r,!r){this.#o("websocket",n.webSocket());return}this.#o("webtransport",r),n.headStartMillis>0?this.#n=setTimeout(()=>this.#i(),n.headStartMillis):queueMicrotask(
()=>this.#i())}listener;route;transport;#e=new Map;#t;#n;#r=!1;send(t){this.transport&&this.#e.get(this.transport)?.send(t)}close(t){clearTimeout(this.#n),this.transport==="webtransport"&&(t||!this.#r)&&
this.route.avoidWebTransport();for(let n of this.#e.keys())this.#s(n,t)}#i(){if(!(this.transport||this.#e.size===0||this.#e.has("websocket")))try{this.#o("websocket",this.route.webSocket())}catch{this.
listener.ended()}}#o(t,n){this.#e.set(t,n),n.binaryType="arraybuffer",n.addEventListener("open",()=>this.#l(t)),n.addEventListener("error",()=>this.#a(t)),n.addEventListener("close",({code:r})=>this.#a(
t,r)),n.addEventListener("message",({data:r})=>{this.#e.has(t)&&(this.#r=!0,this.listener.message(r))})}#l(t){this.#e.has(t)&&(clearTimeout(this.#n),this.transport=t,this.#s(t==="websocket"?"webtransp\
ort":"websocket"),this.#t&&t==="websocket"&&this.route.avoidWebTransport(),this.listener.open())}#a(t,n){if(this.#e.has(t)){if(this.transport||t==="websocket")return this.listener.ended(n);this.#i(),this.#s(
t)}}#s(t,n=!1){let r=this.#e.get(t);this.#e.delete(t),n&&r?.terminate?r.terminate():r?.close(1e3)}};function G8(e){if(/^(ws|http)s?:\/\//i.test(e))try{return new URL(e.replace(/^http/i,"ws"))}catch{return}}function H8(e,t){let{protocol:n,pathname:r}=new URL(e),i=G8(t.http);if(!(!i||n==="wss:"&&i.protocol!==
"wss:"))return i.pathname==="/"&&(i.pathname=r),i.href}function F8(e){let{origin:t,pathname:n}=new URL(e.replace(/^ws/,"http"));return t+n.replace(/(\/ws)?\/?$/,"")}var Nf=class{#e;#t=[];constructor(t){
if(t.length===0)throw new H("invalid","name at least one server");this.#e=t.map(n=>{let r=G8(n);if(!r)throw new H("invalid",`server "${n}": want ws://, wss://, http:// or https:// and a host`);return r.
href})}learn(t,n){this.#t=[];for(let r of n){let i=H8(t,r);i&&this.#t.splice(Math.floor(Math.random()*(this.#t.length+1)),0,i)}}order(t,n){let r=t&&n&&H8(t,n),i=[...this.#e,...this.#t];return[...new Set(
r?[r,...i]:i)].sort((o,s)=>+(o===t)-+(s===t))}};var sA={1002:"invalid",1009:"invalid",4006:"unauthenticated",4009:"conflict"},j8=4,lA=8,_f=class{constructor(t,n,r){this.server=t;this.#e=n.dial(t,{open:()=>this.write(Tf({case:"hello",value:r})),message:i=>this.#x(
i),ended:i=>this.end(i===void 0?new H("unavailable",`the connection to ${t} has failed`):new H(sA[i]??"unavailable",`${t} has closed the connection with ${i}`))})}server;recommended;nodes;welcomed=new Tt;ended=new Tt;leaving=new Tt;maxInFlight=64;over=!1;#e;#t=new AbortController;signal=this.#t.
signal;#n=3e4;#r;#i=[];#o;#l;#a=0;#s;#u=Date.now();get transport(){return this.#e.transport}start(t,n){if(!this.over){this.#r=t,this.#o=setInterval(()=>this.#f(),Math.min(n,this.#n)/j8);for(let r of this.#i.
splice(0))t.events(r)}}write(t){this.over||(this.#u=Date.now(),this.#e.send(t))}leave(t){this.over||(this.#l??=setTimeout(()=>this.leaving.resolve(void 0),t))}end(t){this.over||(this.over=!0,clearInterval(
this.#o),clearTimeout(this.#l),this.#e.close(this.#s!==void 0),jn(this.#t,t),this.welcomed.reject(t),this.ended.resolve(t))}#x(t){this.#a=0,this.#s=void 0;let n;try{if(typeof t=="string")throw new Error(
"the node has sent a text message");n=U8(new Uint8Array(t))}catch(r){return this.end(Ie(r))}for(let{body:r}of n)this.over||this.#c(r)}#c(t){switch(t.case){case"welcome":return this.maxInFlight=t.value.
maxInFlight||this.maxInFlight,this.#n=t.value.heartbeatMillis||this.#n,this.welcomed.resolve(t.value);case"response":return this.#r?.response(t.value);case"events":this.#r?this.#r.events(t.value):this.#i.
push(t.value);return;case"ping":return this.write(Tf({case:"pong",value:{nonce:t.value.nonce}}));case"nodes":this.nodes=t.value.nodes;return;case"goaway":return this.recommended=t.value.to,this.leave(
t.value.waitMillis);case"closing":return this.end(pn(t.value))}}#f(){if(this.#a++,this.#s!==void 0){++this.#s>=j8-1&&this.end(new H("unavailable",`${this.server} does not answer`));return}let t=this.#r?.
owed()||this.transport==="webtransport"?1:lA;(this.#a>t||Date.now()-this.#u>=this.#n/2)&&(this.#s=0,this.write(Tf({case:"ping",value:{}})))}};var uA=5e3;function ah(e){return gs(e)||gt(e,"invalid","unauthenticated","forbidden","not_found","conflict","gone")}var Rf=class{constructor(t,n,r){this.options=t;this.closed=n;this.failed=r;this.background=
t.background??!1,this.#e=new Nf(t.servers),this.#t=new kf(t)}options;closed;failed;lastError;background;#e;#t;#n=crypto.getRandomValues(new Uint8Array(16));#r="";#i;#o=0n;#l;#a=0;async connect(t){t&&(this.#a=
Date.now()-t.began>=uA?0:this.#a+1);let n=bs(await t?.session.ended.promise);for(;;)for(let r of this.#s(t?.session)){(this.#a>0||n>0)&&await We(n+It(this.#a),this.closed);try{return await this.#u(r)}catch(i){
if(ah(i)||this.closed.aborted)throw i;this.lastError=Ie(i),this.failed(this.lastError),this.#a++,n=bs(i)}}}async elsewhere(t){for(let n of this.#s(t.session)){if(n===t.session.server)continue;let r=await this.#u(
n).catch(()=>{});if(r&&(r.welcome.node!==t.welcome.node||this.options.tag))return r;r?.session.end(new H("closed","it is the same node"))}}refreshed(t,n){this.#i=t,this.#r=n}#s(t){return t?.nodes&&this.#e.
learn(t.server,t.nodes),this.#e.order(t?.server,t?.recommended)}async#u(t){try{return await this.#x(t)}catch(n){if(!this.#r||!gt(n,"unauthenticated")||gs(n))throw n;return this.#r="",this.#x(t)}}async#x(t){
Pi(this.closed);let{app:n,device:r,platform:i,tag:a,will:o,attemptMillis:s=1e4}=this.options,l=this.#r||await Qt(this.#c(),this.closed),u=new _f(t,this.#t,{version:1,app:n,token:l,device:r,platform:i,
background:this.background,login:this.#o,tag:a,will:o,instance:this.#n,agent:"quorate-ts",reconnect:this.#l!==void 0&&!!a}),c=setTimeout(()=>u.end(new H("unavailable",`${t} does not answer`)),s);try{let x=await Qt(
u.welcomed.promise,this.closed);if(!x.chats)throw new H("unavailable",`${t} runs an older program: upgrade it`);if(x.user!==(this.#l??=x.user))throw new H("unauthenticated","the token is another user'\
s: make a new client for them");return this.#r=x.sessionToken,this.#o=x.login,this.#e.learn(t,x.nodes),{session:u,welcome:x,began:Date.now()}}catch(x){throw u.end(Ie(x)),x}finally{clearTimeout(c)}}async#c(){
let{token:t}=this.options;return typeof t=="string"?this.#i??t:t()}};function Tu(e,t){let n=yu.fields.find(i=>i.localName===e),r=n?.oneof&&n.message?Y8(n.message,t,e):`there is no request "${e}": use a name from quorate.proto, in camel case`;if(r)throw new H("invalid",
r,e)}function Ss(e,t){if(t!==void 0&&!Af(t))throw new H("invalid",Mu(e,t,"an object"),e)}function Af(e){return uh(e)==="Object"}function uh(e){return Object.prototype.toString.call(e).slice(8,-1)}function Mu(e,t,n){
return`${e} must be ${n}, but is of type ${uh(t)}`}function sh(e,t){for(let n of e){let r=t(n);if(r)return r}}function Y8(e,t,n){return Af(t)?sh(Object.entries(t),([r,i])=>{if(i==null)return;let a=e.members.
find(s=>s.localName===r);if(a?.kind==="oneof")return mA(a,i,`${n}.${r}`);if(a)return $8(a,i,`${n}.${r}`);if(fA(e,t,r))return;let o=`${n} has no field "${r}": ${dA(e,r)}`;if(!xA(e,t,r))return o;oh.size<
cA&&!oh.has(o)&&(oh.add(o),console.warn(`quorate: ${o}. It is not sent.`))}):Mu(n,t,"an object")}var oh=new Set,cA=100;function xA(e,t,n){let r=n.replaceAll("_","").toLowerCase();return!(e.fields.some(
a=>a.localName.toLowerCase()===r)||n==="text"&&!t.elements&&!t.body||n==="conversationId"&&!t.conversation)&&e.members.some(a=>t[a.localName]!==void 0)}function fA(e,t,n){return n==="$typeName"||n==="\
$unknown"||e.file.messages.some(r=>r.typeName===t.$typeName&&r.members.some(i=>i.localName===n))}function dA(e,t){let n=e.fields.find(i=>i.localName===t)?.oneof;return n?`write { ${n.localName}: { cas\
e: "${t}", value } }`:t==="text"&&e.field.elements?'pass a string, or { ...text("hello") }':`its fields are ${e.members.map(i=>i.localName).join(", ")||"none"}`}function mA(e,t,n){if(Af(t)){let{case:i,
value:a,...o}=t,s=e.fields.find(l=>l.localName===i);if(Object.keys(o).length===0){if(s)return $8(s,a,`${n}.value`);if(i===void 0&&a===void 0)return}}let r=e.fields.map(i=>i.localName);return`${n} must\
 be { case, value }, with one of the cases ${r.join(", ")}`}function $8(e,t,n){let r=([i,a])=>V8(e,a,`${n}[${i}]`);return e.fieldKind==="list"?Array.isArray(t)?sh(t.entries(),r):Mu(n,t,"an array"):e.fieldKind===
"map"?Af(t)?sh(Object.entries(t),r):Mu(n,t,"an object"):V8(e,t,n)}function V8(e,t,n){if(e.message)return Y8(e.message,t,n);let r=e.enum?vs(lh(t),`a value of the enum ${e.enum.name}`):pA(e.scalar,t);return r&&
Mu(n,t,r)}function pA(e,t){switch(e){case T.STRING:return vs(typeof t=="string"||lh(t),"a string");case T.BOOL:return vs(typeof t=="boolean"||t===0||t===1,"a boolean");case T.BYTES:return vs(uh(t)==="\
Uint8Array"||Array.isArray(t)&&t.every(hA),"a Uint8Array (see text and encodeProperties)");case T.DOUBLE:case T.FLOAT:return vs(typeof t=="number"||typeof t=="string"&&/^-?\d+(\.\d+)?$/.test(t),"a num\
ber");default:return vs(lh(t),"an integer")}}function vs(e,t){return e?void 0:t}function lh(e){return typeof e=="bigint"||Number.isSafeInteger(e)||typeof e=="string"&&/^-?\d+$/.test(e)}function hA(e){
return typeof e=="number"&&(e&255)===e}var Cu="application/x-quorate-typing";function qa(e){return e.startsWith("{")?{elements:[{what:{case:"text",value:e}}]}:{body:new TextEncoder().encode(e)}}function La(e,t){return typeof e=="string"?qa(
e):(Ss(t,e??null),e)}function Da(e){if("recalled"in e&&e.recalled)return;let t=(e.elements??[]).flatMap(({what:n})=>n?.case==="text"?[n.value]:[]);if(t.length>0)return t.join(`
`);if(!(e.elements?.length||!/^(text\/plain\b.*)?$/i.test(e.contentType??"")))return new TextDecoder().decode(e.body)}function Of(e){if(!Number.isSafeInteger(e?.size)||!("slice"in e||"read"in e))throw new H("invalid","upload takes a File, a Blob or a FileSource")}async function Es(e,t,n){let r=Math.min(n,e.size-t),i="\
slice"in e?new Uint8Array(await gA(e.slice(t,t+r))):new Uint8Array(await e.read(t,r));if(i.length!==r)throw new H("invalid",`read ${i.length} bytes of the file, want ${r}`);return i}function gA(e){return e.
arrayBuffer?.()??new Promise((t,n)=>{let r=new FileReader;r.onload=()=>t(r.result),r.onerror=()=>n(r.error),r.readAsArrayBuffer(e)})}function ku(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}function X8(){return`${Math.floor(Date.now()/1e3).toString(16).padStart(8,"0")}00\
00${ku(6)}`}var bA=30,yA=6e4,vA=4,K8=2**20;async function Q8(e,t,{name:n,key:r,onProgress:i,signal:a}={}){Of(t);let o={key:r||ku(16),name:n??t.name,size:BigInt(t.size),contentType:t.type};for(let s=new qf(a);;){let l=await e.
call("beginUpload",o,{signal:a}),u=Number(l.received);for(i?.(u,t.size);u<t.size;){let c=await Es(t,u,Number(l.partSize)),x=`${e.client.httpBase}${l.url}?offset=${u}`,f={"Content-Type":"application/oc\
tet-stream"};if(!await s.fetch(x,{method:"PUT",headers:f,body:c},c.byteLength))break;u+=c.byteLength,i?.(u,t.size)}if(u>=t.size)return e.call("finishUpload",{fileId:l.fileId},{signal:a})}}async function ch(e,t,n){
let r=await e.call("getFileLinks",{fileIds:t},n);for(let{original:i,thumbnail:a,large:o}of r.links)for(let s of[i,a,o])s&&(s.url=e.client.httpBase+s.url);return r}async function Z8(e,t,{onProgress:n,signal:r}={}){
let i=[],a=0;for(let o=new qf(r);;){let{links:s,skipped:l}=await ch(e,[t],{signal:r});if(l[0]?.error)throw pn(l[0].error);let u=s[0]?.original;if(!u)throw new H("internal","the response has no link");
let c=Number(u.size);for(n?.(a,c);a<c;){let x={Range:`bytes=${a}-${a+K8-1}`},f=await o.fetch(u.url,{headers:x},K8);if(!f)break;f.size===c&&(i.length=a=0),i.push(f),a+=f.size,n?.(a,c)}if(a>=c)return new Blob(
i,{type:i[0]?.type.replace("image/svg+xml","application/octet-stream")})}}var qf=class{constructor(t){this.signal=t}signal;#e=0;async fetch(t,n,r){let i=new AbortController,a=()=>i.abort(),o=setTimeout(
a,yA+r/vA);this.signal?.addEventListener("abort",a),this.signal?.aborted&&a();let s;try{let u=await fetch(t,{...n,signal:i.signal});if(u.ok){let c=await u.blob();if(c.size===0)throw new Error("the res\
ponse is empty");return this.#e=0,c}s=await SA(u)}catch(u){s=new H("unavailable",`transfer a file: ${String(u)}`)}finally{clearTimeout(o),this.signal?.removeEventListener("abort",a)}if(!(Ui(s)||gt(s,"\
conflict","unauthenticated"))||++this.#e>bA)throw s;await We(It(this.#e),this.signal)}};async function SA(e){let t=await e.json().catch(()=>null),n=new H(A8(t?.code)??(e.status>=500?"unavailable":"inv\
alid"),t?.error??`HTTP status ${e.status}`);return n.retryAfterMillis=1e3*Number(e.headers.get("Retry-After"))||0,n}var Nu=class{constructor(t,n,r){this.conversation=t;this.id=n;this.#e=r}conversation;id;#e;#t="";#n=Promise.resolve();get length(){return this.#e}append(t,n){return this.#n=this.#n.then(()=>this.#r(t,
!1,n))}end(t="",n){return this.#n=this.#n.then(()=>this.#r(t,!0,n))}async#r(t,n,r){let i=this.#t+t;this.#t=!n&&/[\ud800-\udbff]$/.test(i)?i.slice(-1):"",i=i.slice(0,i.length-this.#t.length);let a=new Uint8Array(
Math.min(3*i.length,8192));do{let{read:o,written:s}=new TextEncoder().encodeInto(i,a),l=i.slice(0,o);i=i.slice(o),await this.conversation.call("appendMessage",{id:this.id,at:this.#e,text:l,end:n&&!i},
r),this.#e+=s}while(i)}};var Lf=class{constructor(t,n){this.client=t;this.id=n}client;id;async call(t,n,r){return Ss(t,n),this.client.call(t,{...n,conversation:this.id},r)}info(t){return this.call("getConversation",{},t)}async send(t,n){
return this.call("sendMessage",La(t,"sendMessage"),n)}async stream(t="",n){let r=La(t,"sendMessage"),{id:i}=await this.send({...r,streaming:!0},n),a=r.elements?.[0]?.what,o=a?.case==="text"?new TextEncoder().
encode(a.value):r.body;return new Nu(this,i,o?.length??0)}async resumeStream(t,n){let{length:r=0}=await this.call("getStream",{id:t},n);return new Nu(this,t,r)}async stop(t,n){await this.call("stopMes\
sage",{id:t},n)}upload(t,n){return Q8(this,t,n)}fileLinks(t,n){return ch(this,t,n)}download(t,n){return Z8(this,t,n)}async edit(t,n,r){let i=La(n,"editMessage");await this.call("editMessage",{...i,id:t.
id,ifEditedMillis:t.editedMillis},r)}async vote(t,n,r){await this.call("vote",{id:t,options:n},r)}async schedule(t,n,r){let i=La(t,"scheduleMessage");return this.call("scheduleMessage",{message:i,sendMillis:BigInt(
Number(n)||0)},r)}async scheduled(t){let n=[],r="";do{let i=await this.call("listScheduled",{after:r},t);n.push(...i.scheduled),r=i.next}while(r);return n.sort((i,a)=>Number(i.sendMillis-a.sendMillis))}async recall(t,n){
await this.call("recallMessage",{id:t},n)}history(t={},n){return this.call("history",t,n)}subscribe(t,n){return this.client.subscribe({conversation:this.id,after:t},n)}async markRead(t,n){await this.call(
"moveCursor",{readSeq:t},n)}async add(t,n){return(await this.call("addMembers",{users:t},n)).skipped}async remove(t,n){return(await this.call("removeMembers",{users:t},n)).skipped}typing(){this.send({
...qa("\u2026"),contentType:Cu,transient:!0}).catch(()=>{})}};var Ia=(e,t)=>e>t?e:t,J8=(e,t)=>e<t?e:t,Df=class{constructor(t){this.joined=t}joined;queue=[];must=0n;last=0n;stop;#e=[];begin(t,n){this.joined??=t,this.stop===void 0&&(this.must=Ia(this.must,t),this.
last=Ia(this.last,n)),this.#r()}take(t,n){this.last=Ia(this.last,Ia(t.upto,t.last)),t.ended&&(this.stop=t.upto,this.last=J8(this.last,t.upto),this.must=J8(this.must,t.upto)),this.#t(t,n),this.#r()}#t(t,n){
let r=this.joined===void 0||t.after>this.joined;t.behind||(r?this.#e.length>=32:!n&&this.queue.length>=512)?this.must=Ia(this.must,t.upto):r?(this.#e.push(t),this.must=Ia(this.must,t.after)):this.#n(t)}#n(t){
let n=this.joined??0n;for(let r of t.entries)r.offset<=n||r.offset>t.upto||(n=r.offset,this.queue.push(r));this.joined=Ia(n,t.upto)}#r(){let t=this.#e.splice(0).sort((n,r)=>Number(n.after-r.after));for(let n of t)
this.#t(n,!1)}};var EA=256,wA=1e3,If=class{constructor(t,n,r,i){this.link=t;this.log=n;this.unfollow=i;this.at=new Df(r),this.position=r??0n}link;log;unfollow;ready=new Tt;at;position;#e=!1;#t=!1;#n;#r=new AbortController;#i=new Tt;#o=0;#l;async next({
signal:t}={}){let{at:n}=this;for(;;){Pi(t);let r=this.#t?void 0:n.queue.shift();if(r){let{what:a}=r;return(a.case==="message"||a.case==="edited"||a.case==="recalled")&&(a.value.conversation=this.log),
this.position=r.offset,r}if(this.#n)throw this.#n;let i=n.joined??0n;n.stop!==void 0&&i>=n.stop?this.fail(W8()):i<n.must?await Qt(this.#s(i),t):await this.#a(i<n.last,t)}}async*[Symbol.asyncIterator](){
try{for(;;)yield await this.next()}catch(t){if(!this.#t)throw t}finally{this.close()}}close(){this.#t=!0,this.fail(Qr())}begin(t,n){this.at.joined===void 0&&(this.position=t),this.at.begin(t,n),this.#e=
!0,this.ready.resolve(void 0),this.#i.resolve(void 0),this.#l?.(n)}whenServed(t){this.#l=t,t(this.at.last)}push(t){this.at.take(t,!1),this.#i.resolve(void 0)}fail(t){this.#n||(this.#n=this.#e&&gt(t,"f\
orbidden","not_found","gone")&&!this.link.ended?W8():t,this.unfollow(),jn(this.#r,this.#n),this.ready.reject(this.#n),this.#i.resolve(void 0))}async#a(t,n){let r=this.#i=new Tt,a=t?setTimeout(()=>{this.
at.must<this.at.last&&(this.at.must=this.at.last),r.resolve(void 0)},wA):void 0;await Qt(r.promise,n).finally(()=>clearTimeout(a))}async#s(t){let{signal:n}=this.#r,r={log:{conversation:this.log},after:t,
limit:EA,atLeastOffset:this.at.must};try{this.at.take(await this.link.call("readLog",r,{signal:n}),!0)}catch(i){if(!gt(i,"limit"))return this.fail(Ie(i))}this.at.joined!==t||this.at.stop===t?this.#o=0:
await We(It(++this.#o),n)}};function W8(){return new H("not_member","the user may not see more of the log","log.subscribe")}var eM=100,xh=class{feeds=new Map;busy=new Set;stale=new Set;over=new AbortController;refusals=0},zf=class{constructor(t){this.link=t}link;#e=new Map;#t=new Set;#n;async follow(t,n,r,{signal:i}={}){if(this.
link.ended)throw this.link.ended;if(!r&&this.#t.has(t))throw new H("exists","this client follows the log already","log.subscribe");let a=new If(this.link,t,n,()=>{r||this.#t.delete(t),this.#r(a)});r||
this.#t.add(t),this.#e.set(t,new Set(this.#e.get(t)).add(a)),this.#i(t);try{await Qt(a.ready.promise,i)}catch(o){throw a.close(),o}return a}begin(){this.#n=new xh;for(let t of this.#e.keys())this.#i(t)}lose(){
this.#n?.over.abort(),this.#n=void 0}end(t){this.lose();for(let n of this.#e.values())for(let r of n)r.fail(t)}push(t){this.link.seen.noteBatch(t);let n=this.#n?.feeds.get(t.log?.conversation??"");for(let r of n??
[])r.push(t)}#r(t){let n=this.#e.get(t.log);!n?.delete(t)||n.size>0||(this.#e.delete(t.log),this.#i(t.log))}#i(t){let n=this.#n;n&&(n.stale.size===0&&queueMicrotask(()=>this.#o(n)),n.stale.add(t))}#o(t){
if(t!==this.#n)return;let n=[],r=[];for(let i of t.stale){let a=this.#e.get(i);t.busy.has(i)||t.feeds.get(i)===a||(t.busy.add(i),t.feeds.delete(i)?n.push(i):a&&r.push([i,a]))}for(t.stale.clear();n.length>
0;)this.#l(t,n.splice(0,eM));for(;r.length>0;)this.#a(t,r.splice(0,eM))}async#l(t,n){let r={logs:n.map(i=>({conversation:i}))};await this.link.call("unsubscribe",r,{bound:!0}).catch(()=>{}),this.#s(t,
n)}async#a(t,n){for(let[s,l]of n)t.feeds.set(s,l);let r=n.map(([s,l])=>({log:s,feeds:l,leader:MA(l)})),i=r.map(({log:s,leader:{at:l}})=>({log:{conversation:s},after:l.joined,fromEnd:l.joined===void 0})),
a=await this.link.call("subscribe",{positions:i},{bound:!0}).catch(Ie);if(t!==this.#n)return;let o=[];for(let{log:s,feeds:l,leader:u}of r){let c=a instanceof Error?a:TA(a.logs,s);if(c instanceof Error){
if(t.feeds.delete(s),Ui(c)){o.push(s);continue}u.fail(c)}else{this.link.seen.note(s,c.last);for(let x of l)x.begin(c.after,c.last)}this.#s(t,[s])}t.refusals=o.length>0?t.refusals+1:0,o.length>0&&await We(
It(t.refusals),t.over.signal),this.#s(t,o)}#s(t,n){for(let r of n)t.busy.delete(r),this.#i(r)}};function MA(e){let t=({at:n})=>n.joined??1/0;return[...e].reduce((n,r)=>t(r)>t(n)?r:n)}function TA(e,t){
let n=e.find(r=>(r.log?.conversation??"")===t);return n?n.error?pn(n.error):n:new H("internal","the answer does not name the log","log.subscribe")}var CA=255n,Uf=class{constructor(t=0n){this.last=t}last;calls=[];refusals=0;pause;#e=0;next(){let[t]=this.calls;if(!t||this.pause!==void 0)return;if(this.refusals>0||t.n===0n)return this.calls.some(r=>r.
flying)?void 0:t;let n=this.calls.find(r=>!r.flying);return n&&n.n-t.n<CA?n:void 0}pauseFor(t,n){let r=Date.now()+t;this.pause!==void 0&&r<=this.#e||(this.endPause(),this.#e=r,this.pause=setTimeout(()=>{
this.pause=void 0,n()},Math.min(t,Zp)))}endPause(){clearTimeout(this.pause),this.pause=void 0}remove(t){this.calls.splice(this.calls.indexOf(t),1)}},kA=8192,Pf=class{#e=new Map;#t=0n;get(t){if(t===void 0)
return new Uf;let n=this.#e.get(t);return n||(this.#e.size>=kA&&this.#n(),this.#e.set(t,n=new Uf(this.#t))),n}#n(){for(let[t,n]of this.#e)n.calls.length>0||(n.last>this.#t&&(this.#t=n.last),this.#e.delete(
t))}};var fh={createConversation:["conversation","conversation"],getConversation:["conversation","free"],listConversations:["conversations","free"],updateConversation:["done","conversation"],destroyConversation:[
"done","conversation"],addMembers:["done","conversation"],removeMembers:["done","conversation"],listMembers:["members","free"],setRole:["done","conversation"],sendMessage:["sent","conversation"],editMessage:[
"done","conversation"],recallMessage:["done","conversation"],appendMessage:["appended","conversation"],stopMessage:["done","conversation"],getStream:["stream","free"],history:["messages","free"],readLog:[
"log","free"],moveCursor:["done","free"],getCursors:["cursors","free"],getUnread:["unreads","free"],subscribe:["subscribed","free"],unsubscribe:["done","free"],blockConversation:["done","user"],enterRoom:[
"done","rooms"],leaveRoom:["done","rooms"],configureRoom:["done","conversation"],getRoom:["room","free"],setAttributes:["done","conversation"],changeCounters:["counters","conversation"],listViewers:["\
viewers","free"],markViewers:["done","rooms"],mute:["done","conversation"],closeSession:["done","free"],setDevice:["done","devices"],removeDevice:["done","devices"],setQuiet:["done","conversation"],getConversations:[
"conversationList","free"],setPolicy:["done","conversation"],requestJoin:["asked","conversation"],decideJoin:["done","conversation"],listJoinRequests:["joinRequests","free"],markRequestsRead:["done","\
user"],ban:["done","conversation"],listBans:["bans","free"],setMember:["done","conversation"],getMembers:["members","free"],getMessages:["messages","free"],react:["done","conversation"],listReactors:[
"users","free"],setExtensions:["extensions","conversation"],getExtensions:["extensions","free"],sendReceipts:["done","free"],getReceipts:["receipts","free"],listReaders:["users","free"],pinMessage:["d\
one","conversation"],listPinned:["messages","free"],listThreads:["threads","free"],followThread:["done","conversation"],markThreadRead:["done","conversation"],listThreadFollowers:["users","free"],createTopic:[
"conversation","conversation"],deleteTopics:["done","conversation"],listTopics:["topics","free"],prepareForward:["preparedForward","free"],getMerged:["messages","free"],vote:["done","conversation"],closePoll:[
"done","conversation"],listVoters:["users","free"],scheduleMessage:["scheduled","conversation"],cancelScheduled:["done","conversation"],listScheduled:["scheduledPage","free"],setDisappearing:["done","\
conversation"],searchMessages:["foundMessages","free"],searchFriends:["people","free"],searchGroups:["foundGroups","free"],searchMembers:["foundMembers","free"],listChats:["chats","free"],watchChats:[
"done","chats"],setChats:["done","user"],setNotify:["done","user"],hideMessages:["done","conversation"],clearHistory:["done","conversation"],markAllRead:["done","user"],changeLabel:["done","user"],listLabels:[
"labels","free"],setProfile:["done","user"],getPeople:["people","free"],watchPeople:["done","people"],setStatus:["done","user"],openPair:["conversation","free"],addFriend:["asked","user"],decideFriend:[
"done","user"],removeFriends:["done","user"],blockUsers:["done","user"],setFriend:["done","user"],listContacts:["people","free"],kickUser:["done","user"],startCall:["callStarted","conversation"],acceptCall:[
"done","conversation"],rejectCall:["done","conversation"],cancelCall:["done","conversation"],getCall:["call","free"],listCalls:["calls","free"],getCallToken:["callToken","free"],listDevices:["devices",
"free"],signOut:["done","user"],refreshToken:["refreshed","token"],setForeground:["done","foreground"],beginUpload:["upload","free"],finishUpload:["uploaded","free"],getFileLinks:["fileLinks","free"]};
function Bf(e){let t=fh[e.name][1];if(t==="free"||dh(e))return{};if(t==="user")return{key:"user",log:""};if(t!=="conversation")return{key:t};let n=e.name==="createConversation"?e.params.id:e.params.conversation;
return n?{key:`conversation ${n}`,log:n}:{}}function dh(e){return e.name==="sendMessage"&&e.params.transient===!0}var NA=16384,Hf=class{#e=new Map;at(t=""){return this.#e.get(t)??0n}note(t,n){if(!(n<=this.at(t))){this.#e.delete(t),this.#e.set(t,n);for(let r of this.#e.keys()){if(this.#e.size<=NA)break;this.#e.delete(
r)}}}noteBatch(t){let n=t.log?.conversation??"";this.note(n,t.upto),this.note(n,t.last)}noteAnswer(t,n){switch(n.case){case"done":case"appended":case"sent":{let{log:r}=Bf(t);r!==void 0&&this.note(r,n.
value.offset);break}case"conversation":return this.note(n.value.id,n.value.lastOffset);case"messages":return this.note(t.params.conversation,n.value.lastOffset);case"log":return this.noteBatch(n.value);case"\
unreads":return this.noteEach(n.value.unreads);case"chats":return this.noteEach(n.value.chats)}}noteEach(t){for(let n of t)this.note(n.conversation,n.lastOffset)}};var _A=3e3,Gf=class{constructor(t,n){this.maxPending=t;this.refused=n}maxPending;refused;seen=new Hf;#e=new Pf;#t=new Set;#n=new Set;#r=new Map;#i;#o=0n;#l=0;#a=!1;ended;get owed(){return this.#r.size>
0}async call(t,n,r={}){let i={name:t,params:n},{result:a}=await this.#s(i,r);if(a.case!==fh[t][0])throw new H("internal",`unexpected answer ${a.case}`,t);if(this.seen.noteAnswer(i,a),a.case==="message\
s")for(let o of a.value.messages)o.conversation||=n.conversation;return a.value}#s(t,{signal:n,bound:r=!1}){if(this.ended)throw this.ended;Pi(n);let i=rh({op:{case:t.name,value:t.params}}),a=dh(t);if(i.
length>nh)throw new H("limit",`the request has ${i.length} bytes, want at most ${nh}`,t.name);if(!r&&this.#t.size>=this.maxPending)throw new H("limit",`${this.maxPending} calls wait for their answers \
already`,t.name);if((a||r)&&!this.#i)throw new H("unavailable","there is no connection",t.name);let o=Bf(t),s=this.#e.get(o.key);return new Promise((l,u)=>{let c=()=>{s.calls[0]===x&&s.endPause(),this.#c(
x,Ie(vu(n)))},x={lane:s,payload:i,once:a,bound:r,n:o.log===void 0?0n:++s.last,flying:!1,probe:!1,unheard:!1,repeated:!1,settle(f){n?.removeEventListener("abort",c),f instanceof Error?u(f):l(f)}};n?.addEventListener(
"abort",c),r?s.calls.unshift(x):s.calls.push(x),this.#t.add(x),this.#f(s)})}begin(t){this.#i=t,this.#l=Date.now();for(let n of this.#t)this.#f(n.lane)}lose(){this.#i=void 0;for(let t of this.#r.values())
t.flying=!1,t.unheard=!0;this.#r.clear();for(let t of this.#t)(t.once||t.bound)&&this.#c(t,new H("unavailable","the connection was lost"))}end(t){this.ended=t,this.#i=void 0;for(let n of this.#t)this.#c(
n,t)}answer(t){let n=this.#r.get(t.id);if(!n)return;if(this.#r.delete(t.id),n.flying=!1,this.#f(n.lane),t.result.case!=="error")return this.#u(n,t);let r=pn(t.result.value),i=r.code==="limit"&&r.retryAfterMillis>
0;if(!n.once&&(i||Ui(r)))return this.#x(n,r);r.unheard=n.unheard&&n.n>0n,this.#u(n,r)}#u(t,n){this.#l=Date.now(),t.probe&&(t.lane.refusals=0),this.#c(t,n)}#x(t,n){let{lane:r}=t;if(!this.#t.has(t))return;
let i=r.refusals===0||t.probe,a=Math.max(n.retryAfterMillis,i?It(++r.refusals):0);a>0&&r.pauseFor(a,()=>this.#f(r)),(n.code==="limit"||n.retryAfterMillis>0)&&(this.#l=Date.now(),t.repeated||(t.first=void 0)),
(n.code==="closed"||Date.now()-this.#l>_A)&&this.#i?.leave(0),this.refused(n)}#c(t,n){if(!this.#t.delete(t))return;let{lane:r}=t;r.remove(t),r.calls.length===0&&r.endPause(),this.#f(r),t.settle(n)}#f(t){
this.#n.add(t),!this.#a&&(this.#a=!0,queueMicrotask(()=>{this.#a=!1,this.#d()}))}#d(){let t=this.#i;if(!t)return this.#n.clear();for(let n of this.#n){if(this.#r.size>=t.maxInFlight)break;this.#n.delete(
n);let r=n.next();r&&(t.write(this.#m(r)),this.#n.add(n))}}#m(t){let n=++this.#o,r=Date.now(),i=t.first===void 0?0:Math.min(Math.max(r-t.first,1),2**32-1);return t.repeated=t.first!==void 0,t.first??=
r,t.flying=!0,t.probe=t.lane.refusals>0,this.#r.set(n,t),z8({id:n,n:t.n,ageMillis:i},t.payload)}};var _u=100,Ff=class{#e;#t=new Set;#n;#r;#i=!1;note({name:t,params:n}){switch(t){case"enterRoom":this.#e=n.conversation??"";break;case"leaveRoom":this.#e===n.conversation&&(this.#e=void 0);break;case"w\
atchChats":this.#n=n.stop?void 0:{limit:n.limit};break;case"watchPeople":n.clear&&this.#t.clear();for(let r of n.remove??[])this.#t.delete(r);for(let r of n.add??[])this.#t.add(r);this.#r=n.friends??this.#r??
!1,this.#i||=n.reportUnwatched??!1}}restore(t,n){let r=({name:o,params:s},l)=>{t.call(o,s,{bound:!0}).catch(u=>{Ui(u)||(l?.(),n(u))})},i=this.#e;if(i!==void 0&&r({name:"enterRoom",params:{conversation:i}},
()=>this.note({name:"leaveRoom",params:{conversation:i}})),this.#n&&r({name:"watchChats",params:this.#n}),this.#r===void 0)return;let a=[...this.#t];do r({name:"watchPeople",params:{add:a.splice(0,_u),
friends:this.#r,reportUnwatched:this.#i}});while(a.length>0)}};var RA=.8,tM=1e3,AA=6e4;async function nM(e,t,n,r){for(let i=e,a=0;i.expiresMillis>0n;){let o=a>0?Math.min(tM*2**(a-1),AA):Number(i.expiresMillis-i.serverMillis)*RA;if(await We(Math.max(o,tM),r),r.aborted)
return;try{i=await t(),a=0}catch(s){if(r.aborted)return;a++,n(Ie(s))}}}var OA=2e3;var Ru=class extends ys{#e;#t;#n;#r=new Ff;#i=new AbortController;#o=new Tt;#l;#a;#s;#u;#x="";#c="";#f="";#d=0;#m;constructor(t){super(),this.#l=t.silenceMillis??1e4,this.#a=t.token,this.#e=new Gf(t.maxPending??
16384,n=>this.emit("refused",n)),this.#t=new zf(this.#e),this.#n=new Rf(t,this.#i.signal,n=>this.emit("connectFailed",n)),this.#s=this.#E().catch(n=>this.#y(Ie(n)))}get user(){return this.#x}get device(){
return this.#c}get node(){return this.#u?.welcome.node}get serverMillis(){return Date.now()+this.#d}get httpBase(){return this.#f}get transport(){return this.#u?.session.transport}get error(){return this.#e.
ended}get connectionError(){return this.#u?void 0:this.error??this.#n.lastError}async ready({signal:t}={}){try{await Qt(this.#o.promise,t)}catch(n){let r=this.#n.lastError;throw this.error||!r?n:new H(
"unavailable",`no node has let the client in; last attempt: ${r.message}`)}}async call(t,n,r){n??={},Tu(t,n);let i=this.#h({name:t,params:n});i.name==="setForeground"&&(this.#n.background=!i.params.foreground);
let a=await this.#e.call(t,i.params,{signal:r?.signal});return this.#r.note(i),i.name==="refreshToken"&&this.#n.refreshed(i.params.token,a.sessionToken),a}async devices(t){return(await this.call("list\
Devices",{},t)).devices}async signOut(t={},n){let r=()=>[this.#c,""].includes(t.device??"")!==!!t.others;try{await this.call("signOut",t,n)}catch(i){if(!(gs(i)&&i.ended===2)||!r())throw i}}async setForeground(t,n){
await this.call("setForeground",{foreground:t},n)}async refreshToken(t,n){await this.call("refreshToken",{token:t},n)}conversation(t){return new Lf(this,t)}async subscribe(t={},n){Ss("subscribe",t);let{
conversation:r="",after:i,shared:a=!1,...o}=t,s={...o,log:{conversation:r},after:i};return Tu("subscribe",{positions:[s]}),this.#t.follow(r,i,a,n)}close(){return this.#m??=this.#p()}async#p(){jn(this.#i,
Qr()),await O8(OA,t=>this.#e.call("closeSession",{},{bound:!0,signal:t})).catch(()=>{}),this.#u?.session.end(Qr()),await this.#s}#h(t){let{seen:n}=this.#e;switch(t.name){case"createConversation":return t.
params.id||t.params.unique?t:{...t,params:{...t.params,id:X8()}};case"history":return{...t,params:{...t.params,atLeastOffset:t.params.atLeastOffset??n.at(t.params.conversation)}};case"readLog":return{
...t,params:{...t.params,atLeastOffset:t.params.atLeastOffset??n.at(t.params.log?.conversation)}};default:return t}}async#E(){for(let t=await this.#n.connect();;){this.#i.signal.aborted?t.session.end(
Qr()):this.#g(t);let n=await this.#M(t);t.session.end(new H("closed","the client has moved to another node"));let r=await t.session.ended.promise;if(this.#i.signal.aborted)throw n?.session.end(r),Qr();
let i=gt(r,"unauthenticated")&&!gs(r);if(!n&&ah(r)&&!i)throw r;this.#b(r),t=n??await this.#n.connect(t)}}#g(t){let n=this.#e;this.#u=t,this.#f=F8(t.session.server),t.welcome.serverMillis&&(this.#d=Number(
t.welcome.serverMillis)-t.began),this.#x=t.welcome.user,this.#c=t.welcome.device,n.begin(t.session),this.#w(t),this.#t.begin(),this.#r.restore(n,r=>this.emit("refused",r)),this.#o.resolve(void 0),this.
emit("connected",t.welcome.node),t.session.start({response:r=>n.answer(r),events:r=>this.#v(r),owed:()=>n.owed},this.#l)}#w({session:t,welcome:n}){let r=this.#a;if(typeof r=="string")return;let{signal:i}=t;
nM(n,async()=>this.call("refreshToken",{token:await r()},{signal:i}),a=>this.emit("refused",a),i)}async#M(t){let{session:n}=t;await Promise.race([n.ended.promise,n.leaving.promise]);for(let r=1;!n.over;r++){
let i=await this.#n.elsewhere(t);if(i)return i;await We(It(r),n.signal)}}#b(t){this.#u=void 0,this.#n.lastError=t,this.#t.lose(),this.#e.lose(),this.emit("disconnected",t)}#y(t){this.#u=void 0,this.#e.
end(t),this.#t.end(t),this.#o.reject(t),this.emit("ended",t)}#v(t){for(let n of t.logs)this.#t.push(n);for(let n of t.cursors)this.emit("cursor",n);for(let n of t.transients)this.emit("transient",n);for(let n of t.
pieces)this.emit("piece",n);for(let n of t.receipts)this.emit("receipt",n);for(let n of t.people)this.emit("person",n);t.chats&&(this.#e.seen.noteEach(t.chats.chats),this.emit("chats",t.chats))}};async function mh(e,t,n){let r=[];for(let i=1n;i>0n;){let a=await e.call("getMerged",{fileId:t,fromSeq:i},n);r.push(...a.messages),i=a.nextSeq}return r}function Fi(e){if(typeof e!="object"||e===null)return e;if(Array.isArray(e))return e.map(Fi);if(e instanceof Uint8Array)return new Uint8Array(e);if(Object.prototype.toString.call(e)!=="[object Object]")
return globalThis.structuredClone?.(e)??e;let t={...e};for(let n in t)typeof t[n]=="object"&&(t[n]=Fi(t[n]));return t}var rM=["chats","timelines","unsent"],Au=class{constructor(t){this.name=t}name;#e;get(t,n){return this.#t(t,"readonly",r=>r.get(n))}all(t){return this.#t(t,"readonly",n=>n.getAll())}async put(t,n,r){await this.#t(
t,"readwrite",i=>i.put(Fi(r),n))}async delete(t,n){await this.#t(t,"readwrite",r=>r.delete(n))}async clear(){await Promise.all(rM.map(t=>this.#t(t,"readwrite",n=>n.clear())))}async#t(t,n,r){let i=(await(this.#e??=
this.#n())).transaction(t,n),a=r(i.objectStore(t));return new Promise((o,s)=>{i.oncomplete=()=>o(a.result),i.onabort=()=>s(i.error??new Error("the transaction was aborted"))})}#n(){return new Promise(
(t,n)=>{let r=indexedDB.open(this.name,1);r.onupgradeneeded=()=>{for(let i of rM)r.result.createObjectStore(i)},r.onerror=()=>{this.#e=void 0,n(r.error??new Error(`open the database ${this.name}`))},r.
onsuccess=()=>{let i=r.result;i.onversionchange=i.onclose=()=>{i.close(),this.#e=void 0},t(i)}})}};var Ou=class{#e={chats:new Map,timelines:new Map,unsent:new Map};get(t,n){return Promise.resolve(Fi(this.#e[t].get(n)))}all(t){let n=[...this.#e[t]].sort(([r],[i])=>r<i?-1:1);return Promise.resolve(n.
map(([,r])=>Fi(r)))}put(t,n,r){return this.#e[t].set(n,Fi(r)),Promise.resolve()}delete(t,n){return this.#e[t].delete(n),Promise.resolve()}clear(){for(let t of Object.values(this.#e))t.clear();return Promise.
resolve()}};var qu=2**19,ws=new Map,hh=(e,t,n)=>`file ${e} ${t} ${n}`;function gh(e){return ws.has(e)}async function iM(e,t,n,r){let{clientId:i}=t;if(ws.set(i,n),bh(t)>r)throw new H("limit","the files exceed maxS\
toredBytes, and will not survive a reload");try{for(let[a,o]of n.entries())for(let s=0;s<o.size;s+=qu){let l=await Es(o,s,qu);if(!ws.has(i))return;if(await e.put("chats",hh(i,a,s),{chats:[],bytes:l}),
!await e.get("unsent",i))return await ph(e,t)}ws.delete(i)}catch(a){throw await ph(e,t),a}}function bh({files:e=[]}){return e.reduce((t,{size:n})=>t+n,0)}function yh(e,{clientId:t,files:n=[]}){return ws.
get(t)??n.map((r,i)=>({...r,async read(a,o){let s=a%qu,l=new Uint8Array(s+o);for(let u=0;u<l.length;u+=qu){let c=await e.get("chats",hh(t,i,a-s+u));if(!c?.bytes)throw new H("not_found","the file was n\
ot stored completely: attach it again");l.set(c.bytes.subarray(0,l.length-u),u)}return l.subarray(s)}}))}async function vh(e,t){ws.delete(t.clientId),t.files&&await ph(e,t),await e.delete("unsent",t.clientId)}
async function ph(e,{clientId:t,files:n=[]}){for(let[r,{size:i}]of n.entries())for(let a=0;a<i;a+=qu)await e.delete("chats",hh(t,r,a))}var qA=23*36e5,aM=20,Sh=Hi(()=>new Set),Lu=class extends at{constructor(n,r,{maxStoredBytes:i=100*2**20}={}){super(n);this.store=r;this.#o=i,Sh(n).add(this),this.#e=this.attempt(this.#s()),this.listen(
"connected",()=>this.#u())}store;unsent=[];#e;#t=0;#n=new Map;#r=new Map;#i=new Map;#o;async send(n,r,{files:i=[]}={}){let a=La(r,"sendMessage");Tu("sendMessage",{...a,conversation:n});let o=Date.now();
this.#t=Math.max(o,this.#t+1);let s=`${this.#t.toString(16).padStart(12,"0")}-${ku(8)}`,l={clientId:s,conversation:n,millis:o,draft:a},u=LA(l,[...i]),c=this.attempt(this.store.put("unsent",s,l));return l.
files&&this.attempt(iM(this.store,l,u,this.#o)).then(()=>this.#p([...this.unsent])),this.#p([...this.unsent,l]),await(this.#e=this.#e.then(()=>c)),this.#x(l)}async retry(n){let r=this.#a(n);if(!r?.failure)
return;let i={...r,failure:void 0,millis:Date.now()};return await this.#m(i),this.#x(i)}progress(n){let r=this.#a(n);return r?.files&&{bytes:this.#i.get(n)??0,total:bh(r),stored:!gh(n)}}async file(n,r){
let i=this.#a(n)?.files?.[r]?.type,a=await this.bytes(n,r);return a&&new Blob([a],{type:i})}async bytes(n,r){let i=this.#a(n),a=i&&yh(this.store,i)[r];try{return a&&await Es(a,0,a.size)}catch(o){if(zi(
o)!=="not_found")throw o;return}}async discard(n){let r=this.#a(n);for(let i of new Set([this,...Sh(this.client)]))i.#l(n);r??=await this.attempt(this.store.get("unsent",n)),r&&await this.attempt(vh(this.
store,r))}close(){super.close();for(let n of this.#n.values())n.abort();Sh(this.client).delete(this)}#l(n){if(this.#a(n)){for(let[r,i]of this.#n)r.clientId===n&&i.abort();this.#p(this.unsent.filter(r=>r.
clientId!==n))}}#a(n){return this.unsent.find(r=>r.clientId===n)}async#s(){let n=await this.store.all("unsent");this.#p([...n,...this.unsent]);for(let r of n)r.failure||this.#x(r);this.#u()}#u(){for(let[
{millis:n},r]of this.#n)Date.now()-n>qA&&jn(r,new H("too_old","whether the message has arrived is not known any more"))}async#x(n){let{clientId:r,conversation:i,draft:a}=n;if(this.signal.aborted||!this.#a(
r))return;let o=new AbortController,{signal:s}=o;this.#n.set(n,o);let l=new Tt,u=this.#c(i,l.promise);try{u&&await Qt(u,s);let c=n.files?[...await this.#f(n,s),...a.elements??[]]:a.elements,x=this.client.
call("sendMessage",{...a,elements:c,conversation:i,clientId:r},{signal:s});l.resolve(void 0);let f=await x;return this.#l(r),await this.attempt(vh(this.store,n)),f}catch(c){await this.#d(n,c);return}finally{
l.resolve(void 0),this.#n.delete(n),this.#i.delete(r)}}#c(n,r){let i=this.#r.get(n),a=Promise.all([i,r]).then(()=>{this.#r.get(n)===a&&this.#r.delete(n)});return this.#r.set(n,a),i}async#f(n,r){let{clientId:i,
millis:a,files:o=[]}=n,s=this.client.conversation(n.conversation),l=[],u=0,c=x=>{this.#i.set(i,u+x),this.#p([...this.unsent])};for(;l.length<o.length;){let x=l.length,{name:f,size:d,media:m}=o[x],b=`${i}\
-${a}-${x}`;try{let v=await s.upload(yh(this.store,n)[x],{name:f,key:b,onProgress:c,signal:r});for(let p of["width","height","seconds"])v.what.value[p]||=m?.[p]??0;l.push(v),u+=d}catch(v){if(!bs(v))throw v;
await We(bs(v),r)}}return l}async#d(n,r){let{clientId:i}=n;if(n.files&&!gh(i)&&!await this.store.get("unsent",i).catch(()=>n)&&this.#l(i),this.signal.aborted||this.client.error||!this.#a(i))return;let a={
code:zi(r)??"invalid",message:Ie(r).message};await this.#m({...n,failure:a})}async#m(n){let{clientId:r}=n,i=this.attempt(this.store.put("unsent",r,n));this.#p(this.unsent.map(a=>a.clientId===r?n:a)),await i}#p(n){
this.unsent=n,this.emit("change",void 0)}};function LA(e,t){if(t.length===0)return[];let{body:n,contentType:r,...i}=e.draft,a=Da({body:n,contentType:r});if(a===void 0||t.length>aM)throw new H("invalid",
`a message can have up to ${aM} files, with a text or elements`);return a&&(i.elements=[{what:{case:"text",value:a}},...i.elements??[]]),e.draft=i,t.map(o=>{let{file:s=o,name:l,media:u}={...o};return Of(
s),(e.files??=[]).push({name:l||s.name||"file",type:s.type,size:s.size,media:u}),s})}var wh=class extends at{known=new Map;#e=new Set;constructor(t){super(t),this.listen("person",n=>this.#r(n)),this.listen("connected",()=>{this.attempt(this.#o())})}open(t){return this.#e.add(t),this.client.
call("watchPeople",{friends:this.#t,reportUnwatched:!0})}add(t,n){for(let r of n)t.users.add(r);return Eh(n).map(r=>this.client.call("watchPeople",{add:r}).catch(i=>{for(let a of r)t.users.delete(a);throw i}))}remove(t){
let n=t.filter(r=>!this.#n(r));return this.#t||this.#i(n),Eh(n).map(r=>this.client.call("watchPeople",{remove:r}))}release(t){this.#e.delete(t);let n=this.#t;if(n||this.#i([...this.known.keys()]),this.#e.
size===0)return[this.client.call("watchPeople",{clear:!0,friends:n})];let r=this.remove([...t.users]);return t.friends&&!n&&r.push(this.client.call("watchPeople",{friends:n})),r}get#t(){return[...this.#e].
some(({friends:t})=>t)}#n(t){return t===this.client.user||[...this.#e].some(({users:n})=>n.has(t))}#r(t){if(t.unwatched)return this.#i([t.user]);this.known.set(t.user,t),this.emit("change",void 0)}#i(t){
t.filter(r=>!this.#n(r)&&this.known.delete(r)).length>0&&this.emit("change",void 0)}async#o(){let t=new Map(this.known),n=[...t.keys()].filter(r=>!this.#n(r));if(!this.#t)return this.#i(n);for(let r of Eh(
n)){let{people:i}=await this.client.call("getPeople",{users:r}),a=i.filter(({user:o,contact:s})=>!s?.friend&&this.known.get(o)===t.get(o));this.#i(a.map(({user:o})=>o))}}},oM=Hi(e=>new wh(e));function Eh(e){
return Array.from({length:Math.ceil(e.length/_u)},(t,n)=>e.slice(n*_u,(n+1)*_u))}var Du=class extends at{#e;#t;constructor(t,{friends:n=!1}={}){super(t),this.#e=oM(t),this.#t={users:new Set,friends:n},this.forward(this.#e,"change"),this.forward(this.#e,"error"),this.attempt(this.#e.
open(this.#t))}get(t){return this.#e.known.get(t)}watch(t){if(this.signal.aborted)return;let n=sM(t).filter(r=>r!==""&&!this.#t.users.has(r));for(let r of this.#e.add(this.#t,n))this.attempt(r)}unwatch(t){
let n=sM(t).filter(r=>this.#t.users.delete(r));for(let r of this.#e.remove(n))this.attempt(r)}close(){if(!this.signal.aborted){super.close();for(let t of this.#e.release(this.#t))this.attempt(t)}}};function sM(e){
return typeof e=="string"?[e]:[...new Set(e)]}function Mh(e,{what:t,actor:n},r){let i=(o,s)=>e.map(l=>l.seq===o?{...l,...s(l)}:l),a=(o,s)=>e.map(l=>l.seq===o?s(l):l);switch(t.case){case"message":return t.value.seq>(e.at(-1)?.seq??0n)?e.concat([t.
value]):e;case"edited":return a(t.value.seq,({reactions:o,pinned:s})=>({...t.value,reactions:o,pinned:s}));case"recalled":return a(t.value.seq,()=>t.value).filter(o=>!o.disappeared).map(o=>o.reply?.seq===
t.value.seq?{...o,reply:{...o.reply,quote:""}}:o);case"reacted":return i(t.value.seq,({reactions:o})=>({reactions:DA(o,t.value,n===r)}));case"threadChanged":return i(t.value.seq,()=>({threadSummary:t.
value.summary}));case"voted":case"pollClosed":{let{seq:o,results:s,options:l}=t.value,u=t.case==="voted"&&n===r;return i(o,({pollResults:c})=>c&&s?{pollResults:{...s,own:u?l:c.own}}:{})}case"pinned":return i(
t.value.seq,()=>({pinned:!t.value.unpinned}));case"hidden":return e.filter(({seq:o})=>!t.value.seqs.includes(o));case"cleared":case"trimmed":return e.filter(({seq:o})=>o>t.value.uptoSeq);default:return e}}
function DA(e,{emoji:t,count:n,removed:r},i){let a=e.find(l=>l.emoji===t),o={$typeName:"quorate.v1.Reaction",emoji:t,count:n,own:i?!r:a?.own??!1};return(a?e.map(l=>l===a?o:l):[...e,o]).filter(l=>l.count>
0)}var IA=100,jf=class extends at{constructor(n){super(n.client);this.conversation=n;this.listen("receipt",r=>{r.conversation===n.id&&this.#i([r])})}conversation;#e=new Map;#t=new Set;#n=new Set;#r=!1;get(n){
return this.#e.get(n)}async refresh(n){for(let{id:r,asksReceipts:i,recalled:a,from:o}of n)i&&!a&&o===this.client.user&&this.#n.add(r);if(!this.#r){for(this.#r=!0;this.#n.size>0;){let r=[...this.#n].slice(
-IA);for(let o of r)this.#n.delete(o);let{signal:i}=this,a=await this.attempt(this.conversation.call("getReceipts",{ids:r},{signal:i}));a&&this.#i(a.receipts)}this.#r=!1}}invalidate(){this.#t=new Set(
this.#e.keys())}dropBefore(n){for(let[r,i]of this.#e)(n===void 0||i.seq<n)&&this.#e.delete(r)}#i(n){for(let r of n){let{id:i,read:a}=r;(this.#t.delete(i)||a>=(this.get(i)?.read??0))&&this.#e.set(i,r)}
this.emit("change",void 0)}};var zA=2e3,UA=256,Vf=class extends at{constructor(n){super(n.client);this.conversation=n;this.listen("piece",({conversation:r,id:i,at:a,text:o})=>{r===n.id&&(this.#t.has(i)&&this.#n.add(i),this.#o(i,a,
new TextEncoder().encode(o)))})}conversation;#e=[];#t=new Map;#n=new Set;#r=new Set;#i=!1;extend(n){let r=this.#t;if(this.#t=new Map,!n.some(({streaming:a})=>a))return n;let i=n.map(a=>{if(!a.streaming)
return a;let o=this.#l(a.id,lM(a.body,0,r.get(a.id)??a.body));return this.#t.set(a.id,o),o===a.body?a:{...a,body:o}});return this.#i||this.attempt(this.#s()),i}#o(n,r,i){this.#e.push({id:n,at:r,bytes:i})>
UA&&this.#e.shift(),this.#t.has(n)&&this.emit("change",void 0)}#l(n,r){let i=r,a=this.#e.filter(o=>o.id===n);for(let{at:o,bytes:s}of a.sort((l,u)=>l.at-u.at))o<=i.length?i=lM(i,o,s):this.attempt(this.#a(
n));return this.#e=this.#e.filter(o=>o.id!==n||o.at>i.length),i}async#a(n){if(!this.#r.has(n)){this.#r.add(n);try{let{messages:r}=await this.conversation.call("getMessages",{ids:[n]},{signal:this.signal});
r[0]?.streaming&&this.#o(n,0,r[0].body)}catch(r){if(!Gi(r))throw r}finally{this.#r.delete(n)}}}async#s(){this.#i=!0;try{for(;this.#t.size>0&&!this.signal.aborted;){this.#n.clear(),await We(zA,this.signal);
for(let n of this.#t.keys())this.#n.has(n)||await this.#a(n)}}finally{this.#i=!1}}};function lM(e,t,n){if(t+n.length<=e.length)return e;let r=new Uint8Array(t+n.length);return r.set(e),r.set(n,t),r}function Th(e){let{id:t,seq:n}={...e};if(typeof t!="string"&&!(typeof n=="bigint"&&n>=0n))throw new H("invalid","the target must be { id: string } or { seq: bigint }")}var uM=e=>e.id;function Ch(e,t){
let[n,r]=[0,e.length];for(;n<r;){let i=n+r>>1;e[i].seq<t?n=i+1:r=i}return n}function kh(e,t){return e[Ch(e,t)]??e.at(-1)}function Nh({messages:e,more:t,moreNewer:n},r){let i=uM(r);if(i!==void 0)return e.
find(s=>s.id===i);let{seq:a}=r,o=kh(e,a);if(!(!o||n&&a>o.seq))return t&&a<e[0].seq?void 0:o}async function Yf(e,t,n,r){let i=uM(n);if(i===void 0)return n.seq;let[a]=(await e.call("getMessages",{ids:[i]},
r)).messages;return a?.thread&&t.withoutReplies?Yf(e,{},{id:a.thread},r):!t.thread||a?.thread===t.thread?a?.seq:void 0}function _h(){return new H("not_found","the timeline has no such message")}var PA=1e3,Ms=class extends at{constructor(n,{store:r,pageSize:i=50,thread:a,withoutReplies:o,at:s,maxGrowth:l=1e3}={}){s&&Th(s);super(n.client);this.conversation=n;this.on("change",()=>{this.#g?.resolve(
void 0),this.#E=this.#g=void 0}),this.#u=s,this.#n={thread:a,withoutReplies:o},this.#r=D8(n,this.#n),r&&!a&&(this.#e=Mf(this.client,r),this.#h=this.#e.claim(n.id),this.forward(this.#e,"error")),this.#t=
i,this.#c=this.#x=Math.max(l,i),this.#i=new jf(n),this.forward(this.#i,"change"),this.forward(this.#i,"error"),this.#o=new Vf(n),this.forward(this.#o,"error"),this.#o.on("change",()=>{this.messages=this.#o.
extend(this.messages),this.emit("change",void 0)}),this.attempt(this.#A())}conversation;messages=[];more=!1;loaded=!1;error;#e;#t;#n;#r;#i;#o;#l=new Bi(this.client,this.signal,()=>this.#S(this.messages));#a;#s;#u;#x;#c;#f=1/0;#d=new Map;#m=0;#p=0;#h;#E;#g;receipt(n){
return this.#i.get(n)}get moreNewer(){return this.#s!==void 0}getSnapshot=()=>{let{messages:n,more:r,moreNewer:i,loaded:a,error:o}=this;return this.#E??={messages:n,more:r,moreNewer:i,loaded:a,error:o}};indexOf(n){
let r=Ch(this.messages,n);return this.messages[r]?.seq===n?r:-1}async loadOlder(n){if(this.#d.has("older"))return;let r=()=>this.messages[0]?.seq??this.#s;await this.#b("older",()=>this.more&&this.#r.
history({fromSeq:r(),limit:Math.min(this.#t+1,Su)},n),(i,a)=>{let o=i.messages.filter(({seq:l,offset:u})=>{let c=r();return c===void 0?u<=(this.#a??0n):l<c}),s=this.#v(o.reverse(),a,!1);this.more=i.more,
this.#C(s.concat(this.messages),s)})}async loadNewer(n){this.#d.has("newer")||await this.#b("newer",()=>this.moreNewer&&this.#r.history({fromSeq:this.#s,oldestFirst:!0,limit:Math.min(this.#t,Su)},n),(r,i)=>{
let a=this.#v(r.messages,i,!r.more).filter(({seq:o})=>o>=this.#s);this.#s=r.more?r.nextSeq:void 0,this.#p++,this.#C(this.messages.concat(a),a)})}async jumpTo(n,r){Th(n);let i=Nh(this,n),a=this.#w(i);if(i)
return i;let o=await Yf(this.conversation,this.#n,n,r);if(o===void 0)throw _h();return await this.#M(a,()=>Jp(this.#r,this.#t,o,r),r),a()?kh(this.messages,o):void 0}async jumpToLatest(n){let r=this.#w();
this.moreNewer&&await this.#M(r,()=>Eu(this.#r,this.#t,({length:i})=>i>0,n),n)}close(){super.close(),this.#i.close(),this.#o.close(),this.#_(),this.#g?.resolve(void 0)}#w(n){this.#a===void 0&&(n||this.#u)&&
(this.#u=n&&{seq:n.seq},this.#p++);let r=++this.#m;return()=>r===this.#m}async#M(n,r,i){let a=!1;for(;!a&&n();){if(Pi(this.signal),this.error)throw this.error;this.#a===void 0&&await Qt((this.#g??=new Tt).
promise,i?.signal),await this.#b("jump",()=>n()&&r(),(o,s)=>{if(!n())return;a=!0,this.#p++,this.#y(),this.#i.dropBefore(void 0),this.more=o.more,this.#s=o.newerFrom;let l=this.#v(o.messages,s,!this.moreNewer);
this.#C(l,l)})}}async#b(n,r,i){for(let a;this.#a!==void 0&&(a=r());){let o={missed:[]};this.#d.set(n,o);let s;try{s=await a}finally{this.#d.get(n)===o&&this.#d.delete(n)}if(!o.outdated)return i(s,o.missed)}}#y(){
for(let n of this.#d.values())n.outdated=!0}#v(n,r,i){return r.filter(({what:a})=>i||a.case!=="message").reduce((a,o)=>Mh(a,o,this.client.user),n)}#C(n,r){this.#c=n.length+this.#x,this.#S(n),this.#i.refresh(
r)}async#A(){let n=await this.attempt(this.#e?.get(this.conversation.id));n&&(!this.#u||Nh(n,this.#u))&&(this.#k(n.messages.filter(({thread:r})=>!r||!this.#n.withoutReplies)),this.more=n.more,this.emit(
"change",void 0));for(let r=1;!this.signal.aborted;r++){let i=Date.now();try{await(this.error?this.#L():this.#T()),await this.#D()}catch(a){if(this.signal.aborted)return;let o=!this.client.error&&Gi(a);
if(this.#P(Ie(a),o),!o)throw a;this.emit("error",Ie(a))}Date.now()-i>=PA&&(r=1),await We(It(r),this.signal)}}async#T(){let n,r;do r=this.#p,n=(this.#u&&await this.#O(this.#u))??await this.#q();while(r!==
this.#p);this.#y(),this.#a=n.offset,this.#i.invalidate(),this.#u&&(this.#c=n.messages.length+this.#x),this.#u=this.error=void 0,this.loaded=!0,this.more=n.more,this.#s=n.newerFrom,this.#S(n.messages)}async#O(n){
let r={signal:this.signal},i=await Yf(this.conversation,this.#n,n,r);if(i!==void 0)return Jp(this.#r,this.#t,i,r);this.emit("error",_h())}async#q(){let n=()=>this.#a===void 0&&!this.moreNewer?[]:this.
messages,r=(l,u)=>u<this.#t||l.seq>=(n()[0]?.seq??1/0),{messages:i,more:a,...o}=await Eu(this.#r,Math.max(this.#t,n().length),l=>l.length>=this.#c||l.length>=this.#t&&(l.at(-1)?.seq??0n)<=(n()[0]?.seq??
1/0),{signal:this.signal},this.#s),s=i.filter((l,u)=>r(l,i.length-1-u));return{...o,messages:s,more:a||s.length<i.length}}async#L(){let{signal:n}=this;for(let r=1;;r++){let i=await this.client.subscribe(
{shared:!0},{signal:n});try{return await this.#T().catch(async a=>{if(!Gi(a))throw a;return await HA(i,this.conversation.id,n),this.#T()})}catch(a){if(!Gi(a)&&!gt(a,"start_over"))throw a}finally{i.close()}
await We(It(r),n)}}async#D(){let{signal:n}=this,r;try{r=await this.client.subscribe({conversation:this.conversation.id,after:this.#a,shared:!0},{signal:n});let i=0n;for(r.whenServed(a=>{i=a,this.#i.refresh(
this.messages)});;){let a=await r.next({signal:n});if(BA(a,this.client.user))return;a.offset<=(this.#a??0n)||(this.#I(a)?(await this.#T(),this.#i.refresh(this.messages)):this.#z(a),a.what.case==="mess\
age"&&a.offset<=i&&this.#i.refresh([a.what.value]))}}catch(i){if(gt(i,"start_over"))this.#R();else if(!gt(i,"not_member"))throw i}finally{r?.close()}}#I({what:n}){let r=this.more?this.messages[0]?.seq??
0n:0n;return n.case==="rewritten"&&n.value.uptoSeq>=r}#z(n){let{what:r}=n;if(this.#a=n.offset,L8(n,this.#n))return;for(let s of this.#d.values())s.missed.push(n),s.outdated||=r.case==="rewritten"||r.case===
"trimmed"||r.case==="cleared";if((r.case==="cleared"||r.case==="trimmed"&&r.value.uptoSeq+1n>=(this.messages[0]?.seq??1/0))&&(this.more=!1),r.case==="message"&&this.moreNewer)return;let i=Mh(this.messages,
n,this.client.user),a=this.#d.has("older")?0:i.length-this.#c;a>0&&(this.more=!0,this.#i.dropBefore(i[a]?.seq));let o=a>0?i.slice(a):i;r.case==="message"&&!r.value.streaming?this.#U(o):this.#S(o)}#U(n){
let r=Math.min(this.#f,Vn(n.slice(-1)));if(r<=this.client.serverMillis)return this.#S(n);this.messages=n,this.#l.set(this.#f=r),this.#N()}#k(n){this.messages=Ef(n,this.client),this.#l.set(this.#f=Vn(this.
messages))}#S(n){this.#k(n),this.messages=this.#o.extend(this.messages),this.#N(),this.messages.length===0&&this.attempt(this.loadNewer({signal:this.signal}))}#N(){let{messages:n,more:r,conversation:i}=this,
a=this.#e;if(this.moreNewer)this.#_();else if(a&&!this.signal.aborted){this.#h??=a.claim(i.id);let o={messages:n,more:r,offset:this.#a};this.save(()=>a.put(i.id,o))}this.emit("change",void 0)}#_(){this.#h?.(),
this.#h=void 0}#R(){this.#a=void 0,this.#y()}#P(n,r){if(this.error=n,r){this.#R(),this.#k(this.#o.extend([])),this.more=!1,this.#s=void 0,this.#i.dropBefore(void 0);let i=this.#e;i&&this.save(()=>i.delete(
this.conversation.id))}this.emit("change",void 0)}};function BA({what:e},t){return e.case==="policyChanged"||(e.case==="membersAdded"||e.case==="membersRemoved")&&e.value.users.includes(t)}async function HA(e,t,n){
for(;;){let{what:r}=await e.next({signal:n});if(r.case==="joined"&&r.value.conversation===(wf(t)??t))return}}var za=A(V(),1);var yr=A(V(),1);var _n=A(V(),1);function Yn(e){let[t,n]=(0,_n.useState)();return(0,_n.useEffect)(()=>{let r=e();return n({open:e,resource:r}),()=>r.close()},[e]),t?.open===e?t.resource:void 0}function Pe(e){let t=(0,_n.useRef)(
e);return(0,_n.useLayoutEffect)(()=>{t.current=e}),(0,_n.useCallback)((...n)=>t.current(...n),[])}function Zr(e){let[t,n]=(0,_n.useState)();return(0,_n.useEffect)(()=>{let r=new AbortController;return e(
r.signal)?.then(i=>r.signal.aborted||n({load:e,value:i}),i=>r.signal.aborted||n({load:e,error:i})),()=>r.abort()},[e]),t?.load===e?t:{}}var Ts=()=>()=>{};var br=class{constructor(t){this.value=t}value;#e=new Set;get=()=>this.value;subscribe=t=>(this.#e.add(t),()=>{this.#e.delete(t)});set(t){this.value=t;for(let n of[...this.#e])n()}};var $f=class{#e=new br(new Map);subscribe=this.#e.subscribe;get(t,n){return this.#e.get().get(`${n} ${t}`)}update(t,n,r){let i={...this.get(t,n),...r};this.#e.set(new Map(this.#e.get()).set(`${n} ${t}`,
i))}};var GA=100,FA=1e3,jA=6e4,Xf=class{constructor(t){this.client=t}client;#e=new Map;#t=new Map;get(t,n){let r=this.#e.get(`${n} ${t}`),{httpBase:i,serverMillis:a}=this.client;return r?.original?.url.startsWith(
i)&&Number(r.expiresMillis)>a+jA?r:void 0}async fetch(t,n){let r=this.#t.get(t);if(!r||r.ids.size===GA){let s=new Set,l=Promise.resolve().then(()=>(this.#t.delete(t),this.client.conversation(t).fileLinks(
[...s])));this.#t.set(t,r={ids:s,result:l})}r.ids.add(n);let{links:i,skipped:a}=await r.result,o=i.find(s=>s.fileId===n);if(!o){let s=a.find(({subject:l})=>l===n)?.error;throw s?pn(s):new Error(`no li\
nk for the file ${n}`)}return this.#e.set(`${n} ${t}`,o),this.#e.size>FA&&this.#e.delete(this.#e.keys().next().value),o}};var Kf=class{constructor(t){this.view=t}view;#e=new Map;#t;retain(t){let n=this.#e;return n.has(t)||(this.#t??=setTimeout(()=>this.#n(),0)),n.set(t,(n.get(t)??0)+1),()=>{n.set(t,n.get(t)-1)}}close(){clearTimeout(
this.#t),this.view.close()}#n(){this.#t=void 0;let t=[...this.#e].flatMap(([n,r])=>r?[]:[n]);if(t.length>200){for(let n of t)this.#e.delete(n);this.view.unwatch(t)}this.view.watch(this.#e.keys())}};var Qf=class{constructor(t,n,r,i){this.client=t;this.user=n;this.store=r;this.onError=i;this.chats=new wu(t,{store:r}),this.outbox=new Lu(t,r),this.people=new Kf(new Du(t)),this.links=new Xf(t);for(let a of[
this.chats,this.outbox,this.people.view])a.on("error",this.report)}client;user;store;onError;chats;outbox;people;links;drafts=new $f;error=new br(void 0);discarded="";#e=!1;report=t=>{if(this.#e||this.
client.error)return;let n=t instanceof Error?t:new Error(String(t));this.error.set(n),this.onError(n)};close(){this.#e=!0;for(let t of[this.chats,this.outbox,this.people])t.close()}};var cM=(0,yr.createContext)(void 0),Rh=(0,yr.createContext)(void 0);function Ah({user:e,store:t,locale:n,fallback:r,onError:i,children:a,options:o,client:s}){if(!e||!o==!s)throw new TypeError("Quorate\
Provider needs `user`, and either `options` or `client`");let l=Pe(f=>i?.(f)),u=Pe(()=>o),c=JSON.stringify({app:o?.app,servers:o?.servers,token:o?.token}),x=Yn((0,yr.useCallback)(()=>{let f=s??new Ru(
{...u(),token(){let{token:m}=u();return typeof m=="string"?m:m()},...JSON.parse(c)}),d=new Qf(f,e,t??new Ou,l);return f.ready().then(()=>{f.user!==e&&d.report(new Error(`QuorateProvider has the user "${e}\
", but the token is for "${f.user}"`))},d.report),{session:d,close(){d.close(),s||f.close()}}},[s,e,t,c,u,l]));return x?(0,yr.createElement)(cM.Provider,{value:x.session},(0,yr.createElement)(Rh.Provider,
{value:n},a)):r}function Z(){let e=(0,yr.useContext)(cM);if(!e)throw new Error("Quorate's hooks and components must be inside a <QuorateProvider>");return e}function hn(){return Z().client}function Oh(){
return Z().outbox}function $n(){return Z().user}function Iu(){let{chats:e,report:t}=Z();(0,za.useSyncExternalStore)(e.subscribe,()=>e.version);let n=(0,za.useCallback)(()=>{e.loadMore().catch(t)},[e,t]),{chats:r,totals:i,current:a,more:o}=e;return{
chats:r,totals:i,current:a,more:o,loadMore:n}}function Ua(e){let{client:t,chats:n}=Z(),r=(0,za.useSyncExternalStore)(n.subscribe,()=>n.get(e)),i=!r,{value:a,error:o}=Zr((0,za.useCallback)(s=>i?t.call(
"listChats",{conversations:[e],withDeleted:!0},{signal:s}):void 0,[t,e,i]));return r??a?.chats[0]??(a||o?null:void 0)}function Pa(e){let t=hn(),{value:n,error:r}=Zr((0,za.useCallback)(i=>t.conversation(
e).info({signal:i}),[t,e]));return{info:n,error:r}}var vr=A(V(),1);var Wf=A(V(),1);var Zf=A(V(),1);function Jf(e,t){let{client:n,chats:r,report:i}=Z(),a=Pe(t),o=(0,Zf.useSyncExternalStore)(r.subscribe,()=>!!r.get(e));(0,Zf.useEffect)(()=>{let s=new AbortController,{signal:l}=s,u=async()=>{let x=await n.
subscribe({conversation:e,shared:!0},{signal:l});try{for(;!l.aborted;)a(await x.next({signal:l}))}finally{x.close()}},c=()=>{u().catch(x=>{if(l.aborted)return;let f=zi(x)??"";f==="start_over"?c():["no\
t_member","not_found","gone","forbidden"].includes(f)||i(x)})};return c(),()=>s.abort()},[n,i,e,a,o])}var fM=2e3,VA=5e3,xM=e=>t=>t.includes(e)?t.filter(n=>n!==e):t;function qh(e){let{client:t,user:n}=Z(),[r,i]=(0,Wf.useState)([]);return Jf(e,({what:a})=>{a.case==="message"&&i(xM(a.value.from))}),(0,Wf.useEffect)(
()=>{let a=new Map,o=t.on("transient",({conversation:s,contentType:l,from:u})=>{s!==e||l!==Cu||u===n||(i(c=>c.includes(u)?c:[...c,u]),clearTimeout(a.get(u)),a.set(u,setTimeout(()=>{a.delete(u),i(xM(u))},
VA)))});return()=>{o();for(let s of a.values())clearTimeout(s);i([])}},[t,n,e]),r}var Ba=A(V(),1);var YA=3e3,$A=2e3,e0=[];function XA(e,t,n){let r=new br(e0),i=new Map,a=e0,o=()=>{let l=a;a=e.outbox.unsent.filter(f=>f.conversation===t&&(f.draft.thread??"")===n);let u=new Set(a.map(f=>f.clientId)).
add(e.discarded);for(let f of l)!u.has(f.clientId)&&!f.failure&&i.set(f,setTimeout(()=>{i.delete(f),o()},YA));let c=[...i.keys(),...a],x=r.get();(c.length!==x.length||c.some((f,d)=>f!==x[d]))&&r.set(c)},
s=e.outbox.subscribe(o);return o(),{shown:r,arrived:new WeakSet,close(){s();for(let l of i.values())clearTimeout(l)}}}function dM(e,t,n){let r=Z(),i=Yn((0,Ba.useCallback)(()=>XA(r,e,t),[r,e,t])),a=(0,Ba.useSyncExternalStore)(
i?.shown.subscribe??Ts,()=>i?.shown.get()??e0);return(0,Ba.useMemo)(()=>{if(a.length===0)return e0;let o=new Set(n.slice(-$A).filter(({from:s})=>s===r.user).map(({clientId:s})=>s));for(let s of a)o.has(
s.clientId)&&i?.arrived.add(s);return a.filter(s=>!i?.arrived.has(s))},[a,n,r,i])}function Lh(e){let{outbox:t}=Z();return(0,Ba.useSyncExternalStore)(t.subscribe,()=>{let n=t.progress(e);return n&&n.bytes/
(n.total||1)})}function Dh({kind:e,policy:t}){return e!==2&&!!t?.receipts}function Ih({clientId:e,conversation:t,draft:n,files:r=[]}){let i=Z(),{client:a,outbox:o,report:s}=i,l=()=>{i.discarded=e,o.discard(
e)},u=async()=>{if(!n.askReceipts||Dh(await a.conversation(t).info()))return o.retry(e);let c=[];for(let[f,{name:d,media:m}]of r.entries()){let b=await o.file(e,f);if(!b)return o.retry(e);c.push({file:b,
name:d,media:m})}if(!o.unsent.some(f=>f.clientId===e))return;let x=o.send(t,{...n,askReceipts:!1},{files:c});return l(),x};return{retry:()=>{u().catch(s)},discard:l}}var pM=5120,KA=128;function t0(e,t=""){let{drafts:n,chats:r}=Z(),i=(0,vr.useSyncExternalStore)(n.subscribe,()=>n.get(e,t)),a=(0,vr.useSyncExternalStore)(r.subscribe,()=>t?"":r.get(e)?.draft);return{...i,
text:i?.text??a??""}}function zh(e,t=""){let{client:n,chats:r,drafts:i,outbox:a,report:o}=Z(),{info:s}=Pa(e),l=t0(e,t),u=(0,vr.useRef)(0),c=(0,vr.useRef)(!1),x=QA(e,t),f=()=>({...l,...i.get(e,t)}),d=p=>i.
update(e,t,p),m=(p,h)=>{let g=s?Dh(s):!!r.get(e),y={...p,...ZA(f().replyTo),thread:t,askReceipts:g};return d({replyTo:void 0}),a.send(e,y,{files:h}).catch(o)},b=p=>{c.current||(c.current=!0,n.conversation(
e).edit(p.message,JA(p.message,p.text.trim())).then(()=>f().edit?.message===p.message&&d({edit:void 0}),o).finally(()=>c.current=!1))},v=l.edit?.text??l.text;return{text:v,excess:Uh(v.trim()),canSubmit:mM(
v),replyTo:l.edit?void 0:l.replyTo,editing:l.edit?.message,saveDraft:x,setText(p){let{edit:h}=f();d(h?{edit:{...h,text:p}}:{text:p}),!(h||!p||Date.now()-u.current<fM)&&(u.current=Date.now(),n.conversation(
e).typing())},submit(){let{edit:p,text:h}=f();if(mM(p?.text??h)){if(p)return b(p);m(qa(h.trim())),d({text:""}),u.current=0,x()}},sendFiles:p=>p.forEach(h=>{m({},[h])}),cancel:()=>d(f().edit?{edit:void 0}:
{replyTo:void 0})}}function QA(e,t){let{client:n,chats:r,drafts:i,report:a}=Z(),o=(0,vr.useCallback)(()=>{let{text:s,saved:l}=i.get(e,t)??{},u=r.get(e);t||!u||s===void 0||s===(l??u.draft)||Uh(s)>0||(i.
update(e,t,{saved:s}),n.call("setChats",{conversations:[e],draft:s}).catch(a))},[n,r,i,a,e,t]);return(0,vr.useEffect)(()=>o,[o]),o}function ZA(e){if(!e)return{};let t=e.targets.length>0?"":Da(e)??"";return{
replyTo:e.id,quote:[...t].slice(0,KA).join("")}}function JA({elements:e,contentType:t,mentions:n,mentionAll:r},i){let a=e.filter(({what:s})=>s.case!=="text"),o=a.length>0?{elements:[...a,{what:{case:"\
text",value:i}}]}:qa(i);return o.body&&e.length===0&&(o.contentType=t),{...o,mentions:n,mentionAll:r}}function mM(e){return e.trim()!==""&&Uh(e.trim())===0}function Uh(e){let t=0,n=0;for(let r of e){let i=r.
codePointAt(0);t+=i<128?1:i<2048?2:i<65536?3:4,t>pM&&n++}return n}var Cs=A(V(),1);var WA=["connected","disconnected","connectFailed","ended"];function Sr(){let e=hn(),t=(0,Cs.useCallback)(a=>{let o=WA.map(s=>e.on(s,a));return()=>o.forEach(s=>s())},[e]),n=(0,Cs.useSyncExternalStore)(
t,()=>e.node),r=(0,Cs.useSyncExternalStore)(t,()=>e.error),i=(0,Cs.useSyncExternalStore)(t,()=>e.connectionError);return r?{status:"ended",error:r}:{status:n?"connected":"connecting",node:n,error:i}}var n0=A(V(),1);var eO=1e3,tO=864e5;function Ph(e,t){let{client:n,links:r}=Z(),[i,a]=(0,n0.useState)();return(0,n0.useEffect)(()=>{if(!t)return;let o=!0,s,l=f=>{if(!o)return;a({fileId:t,link:f});let d=Number(f.expiresMillis)-
n.serverMillis;clearTimeout(s),s=setTimeout(u,Math.min(Math.max(.9*d,eO),tO))},u=()=>{r.fetch(e,t).then(l,f=>o&&a({fileId:t,error:f}))},c=r.get(e,t);c?l(c):u();let x=n.on("connected",u);return()=>{o=!1,
clearTimeout(s),x()}},[n,r,e,t]),i?.fileId===t?i:{link:r.get(e,t)}}var hM=A(V(),1);var nO=100,rO=1e4;function Bh(e,t){let{client:n,user:r,report:i}=Z();return(0,hM.useMemo)(()=>{let a=n.conversation(e),o=new Set,s=0n,l=u=>["not_member","forbidden"].includes(zi(u)??"")||i(u);return u=>{
let c=u.reduce((f,{seq:d})=>d>f?d:f,s);c>s&&(s=c,(t?a.call("markThreadRead",{thread:t,readSeq:s}):a.markRead(s)).catch(l)),o.size>rO&&o.clear();let x=u.filter(f=>f.asksReceipts&&!f.recalled&&f.from!==
r&&!o.has(f.id)).map(({id:f})=>f);for(let f of x)o.add(f);for(;x.length>0;)a.call("sendReceipts",{ids:x.splice(0,nO)}).catch(l)}},[n,r,i,e,t])}var bM=A(V(),1);var ks=A(V(),1);var iO=300,gM={items:[],loading:!0,more:!1},Hh=class extends br{constructor(n,r){super(gM);this.read=n;this.reload(r)}read;#e="";#t;#n;reload(n){this.#n??=setTimeout(()=>{this.#n=void 0,this.#r([],"",
this.get().items.length||1)},n)}loadMore(){let{items:n,loading:r,more:i}=this.get();i&&!r&&this.#r([...n],this.#e,n.length+1)}close(){clearTimeout(this.#n),this.#t?.abort()}async#r(n,r,i){this.#t?.abort();
let{signal:a}=this.#t=new AbortController;this.set({...this.get(),loading:!0});try{do{let o=await this.read(r,a);if(a.aborted)return;n.push(...o.items),r=o.next}while(r&&n.length<i);this.#e=r,this.set(
{items:n,loading:!1,more:r!==""})}catch(o){a.aborted||this.set({...this.get(),loading:!1,error:o})}}};function r0(e,t=0){let n=Yn((0,ks.useCallback)(()=>new Hh(e,t),[e,t]));return{...(0,ks.useSyncExternalStore)(
n?.subscribe??Ts,()=>n?.get()??gM),loadMore:(0,ks.useCallback)(()=>n?.loadMore(),[n]),reload:(0,ks.useCallback)(()=>n?.reload(iO),[n])}}var aO=["membersAdded","membersRemoved","membersChanged","roleChanged","muted","unmuted","banned"];function Gh(e){let t=hn(),n=r0((0,bM.useCallback)(async(r,i)=>{let{members:a,next:o}=await t.call("li\
stMembers",{conversation:e,after:r,limit:100},{signal:i});return{items:a,next:o}},[t,e]));return Jf(e,({what:r})=>{aO.includes(r.case??"")&&n.reload()}),n}var yM=/^text\/markdown\b/i;function Ns({contentType:e,streaming:t,streamEnd:n}){return e?yM.test(e):t||!!n}function Xn(e){return Da(yM.test(e.contentType??"")?{...e,contentType:""}:e)}function Ha(e,t){let{client:n,drafts:r,report:i}=Z(),{id:a,thread:o,reactions:s}=t,l=n.conversation(e),u=c=>{c.catch(i)};return{toggleReaction:c=>u(l.call("react",{id:a,emoji:c,remove:s.some(x=>x.own&&
x.emoji===c)})),reply:()=>r.update(e,o,{replyTo:t,edit:void 0}),edit:()=>r.update(e,o,{edit:{message:t,text:Xn(t)??""}}),recall:()=>u(l.recall(a)),hide:()=>u(l.call("hideMessages",{ids:[a]})),vote:c=>u(
l.vote(a,c)),stop:()=>u(l.stop(a))}}var Ga=A(V(),1);var vM=1e4,oO={messages:[],more:!1,moreNewer:!1,loaded:!1};function SM(e){return(0,Ga.useSyncExternalStore)(e?.subscribe??Ts,()=>e?.getSnapshot()??oO)}function Fh(e,{thread:t,at:n,pageSize:r}={}){let{
client:i,store:a,report:o}=Z(),s=Pe(()=>n),l=Yn((0,Ga.useCallback)(()=>{let d=new Ms(i.conversation(e),{store:a,thread:t,withoutReplies:!t,at:s(),pageSize:r,maxGrowth:vM}),m=!1,b=v=>{!m&&v!==d.error&&
o(v)};return d.on("error",b),{timeline:d,fail:b,close(){m=!0,d.close()}}},[i,a,o,e,t,s,r])),u=SM(l?.timeline),c=dM(e,t??"",u.messages),x=(0,Ga.useMemo)(()=>({loadOlder:async()=>l?.timeline.loadOlder().
catch(l.fail),loadNewer:async()=>l?.timeline.loadNewer().catch(l.fail),jumpTo:async d=>l?.timeline.jumpTo(d).catch(l.fail),jumpToLatest:async()=>l?.timeline.jumpToLatest().catch(l.fail),receipt:d=>l?.
timeline.receipt(d)}),[l]),f=!u.loaded&&!u.error&&u.messages.length===0;return{...u,...x,unsent:c,loading:f}}function jh(e,t){let{client:n}=Z(),r=Yn((0,Ga.useCallback)(()=>new Ms(n.conversation(e),{at:{
id:t},pageSize:1,maxGrowth:vM}),[n,e,t]));return SM(r).messages.find(i=>i.id===t)}var i0=A(V(),1);function ji(e=""){let{people:t}=Z();return(0,i0.useEffect)(()=>e?t.retain(e):void 0,[t,e]),(0,i0.useSyncExternalStore)(t.view.subscribe,()=>t.view.get(e))}function zu(e=""){return ji(e)?.profile?.name||
e}var EM=A(V(),1);var sO=250;function Vh(e,t){let n=hn(),r=e.trim();return r0((0,EM.useCallback)(async(i,a)=>{if(!r)return{items:[],next:""};let{messages:o,next:s}=await n.call("searchMessages",{query:r,conversation:t,
after:i},{signal:a});return{items:o,next:s}},[n,r,t]),r?sO:0)}var CM=A(V(),1);var a0=A(V(),1),Yh=(0,a0.createContext)(void 0);function te(){let e=(0,a0.useContext)(Yh);if(!e)throw new Error("Quorate's components must be inside a <ChatRoot> or a <Chat>");return e}function Ce(){return te().
strings}var _s=A(P(),1);function $h(e){return`qr-hue-${[...e].reduce((t,n)=>(t*31+n.codePointAt(0))%997,0)%6}`}function Uu({id:e,name:t,url:n,group:r,online:i}){let{strings:a,mediaUrl:o}=te(),[s,l]=(0,CM.useState)(),
u=n&&o?.(n);return(0,_s.jsxs)("span",{className:`qr-avatar ${$h(e)}`,"data-group":r||void 0,children:[u&&u!==s?(0,_s.jsx)("img",{src:u,alt:"",referrerPolicy:"no-referrer",onError:()=>l(u)}):(0,_s.jsx)(
"span",{"aria-hidden":!0,children:[...t.trim()][0]}),i&&(0,_s.jsx)("span",{className:"qr-online",role:"img","aria-label":a.online})]})}var oo=A(V(),1);var IM=A(V(),1);var Pu=A(P(),1),kM="M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0",cO={attach:"M19 11.5l-7 7a4.6 4.6 0 0 1-6.5-6.5l7.5-7.5a3.1 3.1 0 0 1 4.4 4.4l-7.4 7.4a1.6 1.6 0 0 1-2.3-2.3l6.8-6.8",back:"M15 5l-7 7 7 7",bell:"\
M4 17h16l-2-3v-4a6 6 0 0 0-12 0v4zM10 20.5h4",call:"M5 4h4l1.5 5-2 1.5q1.5 3.5 5 5l1.5-2 5 1.5v4l-1 1C11 20 4 13 4 5z",chat:"M7 4h10q4 0 4 4v5q0 4-4 4h-6l-4 4v-4q-4 0-4-4V8q0-4 4-4M8 9h8M8 12.5h5",check:"\
M5 12.5l4.5 4.5L19 7",checks:"M2 12.5L6.5 17 16 7M12.5 17L22 7",clock:`${kM}M12 7v5l3 2`,close:"M6 6l12 12M18 6L6 18",compose:"M11 4H7Q4 4 4 7v10q0 3 3 3h10q3 0 3-3v-4M10 14l.7-3.5L18 3l3 3-7.5 7.3z",
copy:"M9 9h11v11H9zM5 15H4V4h11v1",down:"M6 9.5l6 6 6-6",edit:"M4 20l1-5L16 4l4 4L9 19zM14 6l4 4",file:"M14 3H7Q5 3 5 5v14q0 2 2 2h10q2 0 2-2V8zM14 3v5h5",location:"M12 21q-7-6-7-11a7 7 0 0 1 14 0q0 5\
-7 11M10 10a2 2 0 1 0 4 0a2 2 0 1 0-4 0",members:"M5.5 8a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0M2.5 20q.5-5 6.5-5t6.5 5M16 4.7a3.5 3.5 0 0 1 0 6.6M18 15.3q3.2 1 3.5 4.7",microphone:"M9 6a3 3 0 0 1 6 0v5a\
3 3 0 0 1-6 0zM5.5 11a6.5 6.5 0 0 0 13 0M12 17.5V21",more:"M4.5 11.5h1v1h-1zM11.5 11.5h1v1h-1zM18.5 11.5h1v1h-1z",muted:"M4 17h13M18 13v-3a6 6 0 0 0-9-5.2M6 9v5l-2 3M10 20.5h4M3 3l18 18",pause:"M9 6v1\
2M15 6v12",pin:"M8 3h8M9 3v7l-3 5h12l-3-5V3M12 15v6",play:"M8.5 6v12l10-6z",react:`${kM}M8.5 14.5q3.5 3.5 7 0M9 9.5v.5M15 9.5v.5`,recall:"M4 4v5h5M4.5 9a8 8 0 1 1 0 6",reply:"M9 6l-5 5 5 5M4 11h10q6 0\
 6 7",search:"M4 10.5a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M15.5 15.5L20 20",send:"M12 19V5M6 11l6-6 6 6",trash:"M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13"};function ve({name:e,label:t}){return(0,Pu.jsx)("sv\
g",{className:`qr-icon qr-icon-${e}`,viewBox:"0 0 24 24",role:"img","aria-label":t,"aria-hidden":!t,children:(0,Pu.jsx)("path",{d:cO[e]})})}function me({icon:e,label:t,className:n="",...r}){return(0,Pu.jsx)(
"button",{type:"button",className:`qr-icon-button ${n}`,"aria-label":t,title:t,...r,children:(0,Pu.jsx)(ve,{name:e})})}function Ct({sender:e,from:t}){return e?.nickname||e?.name||t}function Xh({video:e,invitees:t},n){let r=a=>t.some(o=>o.state===a),i=r(2)?n.answered:r(3)?n.declined:r(4)?n.cancelled:n.missed;return`${e?
n.videoCall:n.voiceCall} \xB7 ${i}`}function Er(e,t,n=300){if(e.recalled)return t.recalled;if(e.call)return Xh(e.call,t);if(e.poll)return`${t.poll}: ${e.poll.question}`;let r=Xn(e)?.slice(0,n);if(r)return Ns(
e)?r.replace(/^#+ |\*\*|`/gm,""):r;if(Ns(e))return"\u2026";let i=e.elements.find(({what:a})=>a.case!=="text")?.what;return!i?.case||i.case==="custom"||i.case==="text"?t.unsupported:i.case==="file"&&i.
value.name||t[i.case]}var Hu=A(V(),1);var Ve=A(V(),1),u0=A(P(),1),RM=A(_d(),1),Kh;var{min:Rs,max:Fa,abs:NM,floor:xO}=Math,AM=(e,t,n)=>Fa(t,Rs(n,e)),OM=e=>e.sort((t,n)=>t-n),Zh=setTimeout,s0=clearTimeout,qM=typeof queueMicrotask=="function"?queueMicrotask:e=>{Promise.resolve().then(
e)},_M=()=>{let e;return[new Promise(t=>{e=t}),e]},fO=typeof window<"u",LM=()=>(Kh==null&&(Kh=/iP(hone|od|ad)/.test(navigator.userAgent)||navigator.platform==="MacIntel"&&navigator.maxTouchPoints>0),Kh),
dO=e=>Fa(e.t(),e.o());var mO=({$:e,p:t,i:n,m:r,S:i,t:a,_:o,v:s,I:l},u=0)=>{let c=!!u,x=1,f=0,d=0,m=0,b=0,v=0,p=0,h=0,g=0,y=null,C=[0,c?Fa(u-1,0):-1],M=!1,N=new Set,R=()=>m-d,D=()=>R()+v+b,w=(q,I)=>{let U=n(q),j=r(q);return h!==
1&&g===0?U+j<=I:U<I&&U+j<I+f},B=q=>{q&&(LM()&&h!==0||y&&g===1?v+=q:b+=q)},J=q=>{let I=o();if(g===2)return I;if(q)return 0;if(y&&g===1)return Rs(y[0],I);let U=D(),j=t(U);for(;j>0&&!w(j-1,U);)j--;for(;j<
I&&w(j,U);)j++;return j};return{R:()=>{N.clear()},O:()=>x,$:(q=200)=>{let I,U;if(!M||c||p)[I,U]=C;else{let j=D(),Y=j+f;l()||(q=Fa(0,q),h!==1&&(j-=q),h!==2&&(Y+=q)),[I,U]=C=!y&&(Y<=0||j>=a())?[0,-1]:e(
Fa(0,j),Fa(0,Y)),y&&(I=Rs(I,y[0]),U=Fa(U,y[1]))}return[I,Rs(U,o()-1)]},l:J,i:q=>n(q)-v,k:()=>m,T:()=>h!==0,o:()=>f,C:()=>d,t:a,M:()=>(p=b,b=0,[p,g===2]),L:(q,I)=>{let U=[q,I];return N.add(U),()=>{N.delete(
U)}},h:(q,I,U)=>{let j,Y=0;switch(q){case 1:{if(U!=null&&(d=U),I===m&&g===0)break;let $=I-m,ae=NM($),S=p&&ae<NM(p)+1;p=0,S||g!==0||(h=$<0?2:1),c=!1,m=I,Y=4;let Rt=R();Rt>=-f-ae&&Rt<=a()+ae&&(Y+=1,j=ae>
f);break}case 2:Y=8,h!==0&&(b+=v,v=0,Y+=1),h=0,g=0,y=null;break;case 3:if(I.length){let $=J(U),ae=n($);i(I,f),B(n($)-ae),Y=3,j=!0}break;case 4:f!==I&&(f||(M=j=!0),f=I,Y=3);break;case 5:if(I!==o()){if(U){
let $=a();s(I,!0),B(a()-$),g=2}else s(I);Y=1}break;case 6:B(I),Y=1;break;case 7:I!==d&&(d=I,Y=1);break;case 8:g=1;break;case 9:y=e(I,I+f),Y=1}Y&&(x=1+(2147483647&x),N.forEach(([$,ae])=>{Y&$&&ae(j)}))}}},
l0=(e,t,n)=>{let r=n?"unshift":"push";for(let i=0;i<t;i++)e[r](-1);return e},Bu=(e,t,n,r=0,i=t-1)=>{let a=r;for(;r<=i;){let o=xO((r+i)/2);e(o)<=n?(a=o,r=o+1):i=o-1}return a},pO=(e,t,n)=>{let r=n&&n[1]||
t||40,i=-1,a=0,o=!t,s=0,l=n?n[0].slice(0,e):[];l0(l,e-l.length);let u=l0([],e+1),c=f=>{let d=l[f];return d===-1?r:d},x=f=>{if(!e)return 0;if(i>=f)return u[f];i<0&&(u[0]=0,i=0);let d=i,m=u[d];for(;d<f;)
m+=c(d),u[++d]=m;return i=f,m};return{$:(f,d)=>{let m,b;return s=AM(s,0,e-1),x(s)<=f?(b=Bu(x,e,d,s),m=Bu(x,e,f,s,b)):(m=Bu(x,e,f,void 0,s),b=Bu(x,e,d,m)),s=m,[m,b]},p:f=>Bu(x,e,f),i:x,m:c,A:(f,d=-1)=>l[f]===
d,S:(f,d)=>{for(let[m,b]of f)a+=l[m]===-1?b:b-c(m),l[m]=b,i=Rs(m,i);if(o&&d&&a>d){let m=OM(l.filter(p=>p!==-1&&p));i=-1;let b=m.length,v=b/2|0;r=b%2==0?(m[v-1]+m[v])/2:m[v],o=!1}},t:()=>x(e),_:()=>e,v:(f,d)=>{
let m=f-e;i=d?-1:Rs(f-1,i),e=f,m>=0?(l0(u,m),l0(l,m,d)):(u.splice(m),l.splice(d?0:m,-m))},I:()=>o,H:()=>[l.slice(),r]}};var hO=e=>{let t,n,r=null;return{j(i){t||(n=i.ownerDocument.defaultView,t=new n.ResizeObserver(a=>{r=a,e(a),r=null})),r&&!r.some(a=>a.target.contains(i))?n.requestAnimationFrame(()=>{i.isConnected&&t.
observe(i)}):t.observe(i)},G(i){t.unobserve(i)},D(){t&&t.disconnect()}}},gO=(e,t,n,r,i,a,o,s)=>{let l,u,c=!1,x=!1,f=!1,d=!1,m=i?"scrollLeft":"scrollTop",b=i?"left":"top",v=D=>a?-D:D,p=()=>v(r[m]),h=(D,w)=>{
r.scrollTo({[b]:D,behavior:w?"smooth":"instant"})},g=()=>{c||x?(c=!1,y()):(f=!1,e.h(2))},y=()=>{s0(u),u=Zh(g,150)},C=()=>{c=!1,f&&(d=!0),e.h(1,p(),s&&s()),y()},M=D=>{e.T()&&!D.ctrlKey&&(i?D.deltaX:D.deltaY)&&
(c=!0)},N=()=>{x=!0,f=d=!1},R=()=>{x=!1,LM()&&(f=!0)};return n.addEventListener("scroll",C),n.addEventListener("wheel",M,{passive:!0}),n.addEventListener("touchstart",N,{passive:!0}),n.addEventListener(
"touchend",R,{passive:!0}),n.addEventListener("touchcancel",R,{passive:!0}),{F:()=>{p()!==e.k()?C():s&&e.h(7,s())},D:()=>{n.removeEventListener("scroll",C),n.removeEventListener("wheel",M),n.removeEventListener(
"touchstart",N),n.removeEventListener("touchend",R),n.removeEventListener("touchcancel",R),s0(u)},K:()=>{let[D,w]=e.M();if(D){d&&o&&o(),d=!1;let B=e.k(),J=B+D,q=e.C()+e.t()-e.o();J<=0||J>=q||B>=q?h(v(
J)):r.scrollBy({[b]:v(D),behavior:"instant"}),w&&(l&&l(),e.o()>e.t()&&e.h(1,p()))}return w},N:(D,w,B=h)=>{let J,q,I;l&&l();let U=l=()=>{J=!0,s0(q),I&&I()},j=()=>{if(!J){if(e.o()&&(s0(q),q=Zh(U,150)),w){
for(let[Y,$]=e.$(0);Y<=$;Y++)if(t.A(Y))return;U()}e.h(8),B(v(D()),w)}};if(w&&e.h(9,D()),!J){let Y;I=e.L(2,()=>{Y||(Y=!0,qM(()=>{Y=!1,j()}))}),j()}}}},bO=(e,t,n)=>{let r,i,a=_M(),o=0,s=new Map,l=new WeakMap,
u=hO(c=>{let x=[],f=[];for(let{target:d,contentRect:{width:m,height:b}}of c)if(d===r)(m||b)&&(i.F(),e.h(4,n?m:b));else if(d.offsetParent){let v=s.get(d),p=l.get(d);l.set(d,v);let h=n?m:b;v==null||t.A(
v,h)||(p!=null&&p!==v?f:x).push([v,h])}e.h(3,f,!0),e.h(3,x)});return{U(c,x=c.parentElement){u.j(r=x),i=gO(e,t,x,x,n,n&&getComputedStyle(x).direction==="rtl",()=>{let f=n?"overflowX":"overflowY",d=x.style,
m=d[f];d[f]="hidden",Zh(()=>{d[f]=m})}),a[1](!0)},R(){u.D(),i&&i.D(),a[1](!1),a=_M()},Z:(c,x)=>(s.set(c,x),u.j(c),()=>{s.delete(c),u.G(c)}),async ee(c,{align:x,smooth:f,offset:d=0}={}){if(c!=null&&(c=
AM(c,0,t._()-1),x==="nearest")){let m=e.i(c),b=e.k()-e.C();if(m<b)x="start";else{if(!(m+t.m(c)>b+e.o()))return;x="end"}}await a[0]&&i.N(()=>c==null?d:d+e.C()+e.i(c)+(x==="end"?t.m(c)-e.o():x==="center"?
(t.m(c)-e.o())/2:0),f)},te(){let c=i&&i.K();o!==(o=t._())&&c&&s.forEach((x,f)=>{u.G(f),u.j(f)})}}};var c0=fO?Ve.useLayoutEffect:Ve.useEffect,DM=(e,t)=>{if(Array.isArray(e))for(let n of e)DM(n,t);else e==null||typeof e=="boolean"||t.push(e)},yO=(e,t)=>{let n=e.key;return n??"_"+t},vO=e=>{let t=(0,Ve.useRef)(
null);return t.current||(t.current=e())},Qh=e=>{let t=(0,Ve.useRef)(e);return c0(()=>{t.current=e},[e]),t},SO=(0,Ve.memo)(({oe:e,ne:t,re:n,se:r,le:i,ie:a,ce:o,fe:s})=>{let l=(0,Ve.useRef)(null);c0(()=>t(
l.current,n),[n]);let u=(0,Ve.useMemo)(()=>{let c={contain:"layout style",position:i&&s?void 0:"absolute",[o?"height":"width"]:"100%",[o?"top":"left"]:0,[o?"insetInlineStart":"top"]:r,visibility:!i||s?
void 0:"hidden"};return o&&(c.display="inline-flex"),c},[r,i,s,o]);return(0,u0.jsx)(a,typeof a=="string"?{ref:l,style:u,children:e}:{ref:l,style:u,index:n,children:e})}),EO=(e,t)=>(0,Ve.useMemo)(()=>{
if(typeof e=="function")return[r=>e(t[r],r),t.length];let n=(r=>{let i=[];return DM(r,i),i})(e);return[r=>n[r],n.length]},[e,t]),x0=(0,Ve.forwardRef)(({children:e,data:t,bufferSize:n,itemSize:r,shift:i,
horizontal:a,keepMounted:o,cache:s,startMargin:l=0,ssrCount:u,as:c="div",item:x="div",scrollRef:f,onScroll:d,onScrollEnd:m,onResize:b},v)=>{"use no memo";let[p,h]=EO(e,t),g=(0,Ve.useRef)(null),y=(0,Ve.useRef)(
!!u),C=Qh(d),M=Qh(m),N=Qh(b),[R,D,w,B]=vO(()=>{let $=!!a,ae=pO(h,r,s),S=mO(ae,u);return[S,ae,bO(S,ae,$),$]});R.h(5,h,i),R.h(7,l);let[J,q]=(0,Ve.useReducer)(R.O,void 0,R.O),I=R.T(),U=R.t(),j=[];c0(()=>{
y.current=!1,R.L(1,ae=>{ae?(0,RM.flushSync)(q):q()}),R.L(4,()=>{C.current&&C.current(R.k())}),R.L(8,()=>{M.current&&M.current()}),R.L(2,()=>{N.current&&N.current()});let $=g.current;return f?qM(()=>{f.
current&&w.U($,f.current)}):w.U($),()=>{R.R(),w.R()}},[]),c0(()=>{w.te()},[J]),(0,Ve.useImperativeHandle)(v,()=>({get cache(){return D.H()},get scrollOffset(){return R.k()},get scrollSize(){return dO(
R)},get viewportSize(){return R.o()},findItemIndex:$=>D.p($-R.C()),getItemOffset:R.i,getItemSize:D.m,scrollToIndex:w.ee,scrollTo:$=>w.ee(void 0,{offset:$}),scrollBy:$=>w.ee(void 0,{offset:$+R.k()})}),
[]);let Y=[];if(o){let $=new Set(o);for(let[ae,S]=R.$(n);ae<=S;ae++)$.add(ae);for(let ae of OM([...$]))ae<h&&Y.push(ae)}else for(let[$,ae]=R.$(n);$<=ae;$++)Y.push($);for(let $ of Y){let ae=p($);j.push(
(0,u0.jsx)(SO,{ne:w.Z,re:$,se:R.i($),le:D.A($),ie:x,oe:ae,ce:B,fe:y.current},yO(ae,$)))}return(0,u0.jsx)(c,{ref:g,style:{contain:"size style",overflowAnchor:"none",flex:"none",position:"relative",width:B?
U:"100%",height:B?"100%":U,pointerEvents:I?"none":void 0},children:j})});function Jh({nativeEvent:e}){return e.isComposing||e.keyCode===229}function Vi(e){return t=>{!e||t.key!=="Escape"||Jh(t)||(t.stopPropagation(),e())}}function As(e,t){let n={ArrowUp:-1,ArrowDown:1}[e.key],
r=n?[...e.currentTarget.querySelectorAll(t)]:[],i=r.findIndex(o=>o.contains(e.target)),a=n&&i>=0?r[i+n]:void 0;a&&(e.preventDefault(),a.focus({preventScroll:!0}),a.scrollIntoView({block:"nearest"}))}var Os=A(P(),1),wO=400;function qs({label:e,items:t,loading:n,more:r,error:i,loadMore:a,empty:o,keyOf:s,children:l}){let u=Ce(),c=(0,Hu.useRef)(null),x=(0,Hu.useRef)(null),f=()=>{let{scrollSize:d=0,scrollOffset:m=0,
viewportSize:b=0}=c.current??{};!r||n||!b||x.current===t||d-m-b>wO||(x.current=t,a())};return(0,Hu.useEffect)(f),(0,Os.jsxs)("div",{className:"qr-list",role:"group","aria-label":e,tabIndex:0,onKeyDown:d=>As(
d,"button"),children:[(0,Os.jsx)(x0,{ref:c,as:"ul",item:"li",data:t,onScroll:f,onResize:f,children:d=>(0,Os.jsx)("div",{children:l(d)},s(d))}),(0,Os.jsx)("p",{className:"qr-hint",role:"status",children:i?.
message??(t.length===0&&(n?u.loading:o))})]})}var Ae=A(P(),1);function zM({selected:e,onSelect:t}){let{strings:n,ChatRow:r}=te(),{chats:i,current:a,more:o,loadMore:s}=Iu(),l=Pe(t);return(0,Ae.jsx)(qs,{label:n.chats,items:i,loading:!a,more:o,loadMore:s,
empty:n.noChats,keyOf:u=>u.conversation,children:u=>(0,Ae.jsx)(r,{chat:u,selected:u.conversation===e,onSelect:l})})}function Ls({notify:e}){return e===2||e===3}function Gu({chat:e}){let{Avatar:t}=te(),
n=ji(e.peer)?.presence?.online===1;return(0,Ae.jsx)(t,{id:e.peer||e.conversation,name:e.title,url:e.avatar,group:!e.peer,online:n})}var UM=(0,IM.memo)(function({chat:t,selected:n,onSelect:r}){let{strings:i,
formats:a}=te(),{conversation:o,last:s}=t,l=$n(),u=t0(o).text.trim(),c=s?.from===l?i.you:s&&!t.peer&&Ct(s),x=Number(t.unread);return(0,Ae.jsxs)("button",{type:"button",className:"qr-row qr-chat-row","\
data-conversation":o,"aria-current":n,onClick:()=>r(o),children:[(0,Ae.jsx)(Gu,{chat:t}),(0,Ae.jsxs)("span",{className:"qr-row-body",children:[(0,Ae.jsxs)("span",{className:"qr-line",children:[(0,Ae.jsx)(
"b",{className:"qr-chat-title",dir:"auto",children:t.title}),Ls(t)&&(0,Ae.jsx)(ve,{name:"muted",label:i.muted}),t.pinned&&(0,Ae.jsx)(ve,{name:"pin",label:i.pinned}),t.activeMillis>0n&&(0,Ae.jsx)("smal\
l",{children:a.recent(t.activeMillis)})]}),(0,Ae.jsxs)("span",{className:"qr-line",children:[(0,Ae.jsx)("span",{className:"qr-preview",dir:"auto",children:u&&!n?(0,Ae.jsxs)(Ae.Fragment,{children:[(0,Ae.jsx)(
"bdi",{className:"qr-danger",children:i.draft}),":"," ",u.slice(0,200)]}):(0,Ae.jsxs)(Ae.Fragment,{children:[c&&(0,Ae.jsxs)(Ae.Fragment,{children:[(0,Ae.jsx)("bdi",{children:c}),":"," "]}),s?Er(s,i):i.
noMessages]})}),t.mentions.length>0&&(0,Ae.jsx)("span",{className:"qr-mention",role:"img","aria-label":i.mentioned,children:"@"}),x>0&&(0,Ae.jsx)("span",{className:"qr-badge","data-muted":Ls(t)||void 0,
role:"img","aria-label":i.unread(x),children:x>999?"999+":x})]})]})]})});var Zi=A(V(),1);var ju=A(V(),1);var ja=A(V(),1);var et=A(P(),1);function Yi({label:e,anchor:t,className:n="",onClose:r,children:i}){let a=Ce(),o=(0,ja.useRef)(null),s=(0,ja.useRef)(!1);return(0,ja.useLayoutEffect)(()=>{let l=o.current;return l.showModal(),
l.querySelector(".qr-field input")?.focus(),t&&MO(l,t),()=>l.close()},[t]),(0,et.jsx)("dialog",{ref:o,className:`${t?"qr-popup":"qr-dialog"} ${n}`,"aria-label":e,onCancel:l=>{l.stopPropagation(),r()},
onKeyDown:l=>{l.stopPropagation(),t&&As(l,"button")},onPointerDown:({target:l})=>s.current=l===o.current,onClick:({target:l})=>(t||s.current&&l===o.current)&&r(),children:(0,et.jsxs)("div",{children:[
!t&&(0,et.jsxs)("div",{className:"qr-dialog-header",children:[(0,et.jsx)("h2",{dir:"auto",children:e}),(0,et.jsx)(me,{icon:"close",label:a.close,onClick:r})]}),i]})})}function MO(e,t){let{left:r,width:i,
top:a,bottom:o}=t.getBoundingClientRect(),{offsetWidth:s,offsetHeight:l}=e,u=o+l+12<innerHeight;e.style.left=`${Math.max(6,Math.min(r+(i-s)/2,innerWidth-s-6))}px`,e.style.top=`${u?o+6:Math.max(6,a-l-6)}\
px`}function Fu({icon:e,label:t,className:n,tabIndex:r,children:i}){let[a,o]=(0,ja.useState)();return(0,et.jsxs)(et.Fragment,{children:[(0,et.jsx)(me,{icon:e,label:t,tabIndex:r,"aria-haspopup":"dialog",
"aria-expanded":!!a,onClick:({currentTarget:s})=>o(s)}),a&&(0,et.jsx)(Yi,{label:t,anchor:a,className:n,onClose:()=>o(void 0),children:i})]})}function Jr({icon:e,label:t,danger:n,onClick:r}){return(0,et.jsxs)(
"button",{type:"button",className:n?"qr-menu-item qr-danger":"qr-menu-item",onClick:r,children:[(0,et.jsx)(ve,{name:e}),t]})}function f0({action:e,question:t,onConfirm:n,onClose:r}){let i=Ce();return(0,et.jsxs)(
Yi,{label:e,onClose:r,children:[(0,et.jsx)("p",{children:t}),(0,et.jsxs)("div",{className:"qr-buttons",children:[(0,et.jsx)("button",{type:"button",className:"qr-button",onClick:r,children:i.cancel}),
(0,et.jsx)("button",{type:"button",className:"qr-button qr-danger",onClick:()=>{n(),r()},children:e})]})]})}var Va=A(V(),1);var bt=A(P(),1);function d0(e){return[...new Set(e.split(/[,，、،]/).map(t=>t.trim()).filter(Boolean))]}function m0(e){if(e.length>0)throw new Error(e.map(({subject:t,error:n})=>`${t}: ${n?pn(n).message:
""}`).join("; "))}function PM({onCreated:e}){let t=Ce(),[n,r]=(0,Va.useState)(!1),i=()=>r(!1);return(0,bt.jsxs)(bt.Fragment,{children:[(0,bt.jsx)(me,{icon:"compose",label:t.newChat,onClick:()=>r(!0)}),
n&&(0,bt.jsx)(Yi,{label:t.newChat,onClose:i,children:(0,bt.jsx)(TO,{onCreated:a=>{i(),e(a)}})})]})}function TO({onCreated:e}){let t=Ce(),{client:n,user:r,report:i}=Z(),[a,o]=(0,Va.useState)(""),[s,l]=(0,Va.useState)(
""),[u,c]=(0,Va.useState)({}),x=(0,Va.useId)(),f=d0(a),d=()=>{c({busy:!0}),(f.length===1&&!s.trim()?n.call("openPair",{user:f[0]}):n.call("createConversation",{name:s.trim()||[r,...f].slice(0,3).join(
", "),members:f,preset:1,policy:{join:2,receipts:!0}})).then(({id:b,skipped:v})=>{e(b),m0(v)},b=>c({error:b})).catch(i)};return(0,bt.jsxs)("form",{className:"qr-form",onSubmit:m=>{m.preventDefault(),d()},
children:[(0,bt.jsxs)("label",{className:"qr-field",children:[t.people,(0,bt.jsx)("input",{value:a,onChange:({target:m})=>o(m.value),"aria-describedby":x,required:!0,autoComplete:"off",autoCapitalize:"\
none"})]}),(0,bt.jsx)("small",{id:x,children:t.peopleHint}),(0,bt.jsxs)("label",{className:"qr-field",children:[t.groupName,(0,bt.jsx)("input",{value:s,onChange:({target:m})=>l(m.value),placeholder:t.
optional,autoComplete:"off"})]}),u.error&&(0,bt.jsx)("p",{className:"qr-danger",role:"alert",children:u.error.message}),(0,bt.jsx)("div",{className:"qr-buttons",children:(0,bt.jsx)("button",{className:"\
qr-button qr-primary",disabled:u.busy||f.length===0,children:t.start})})]})}var yt=A(P(),1),CO={4:1,3:2,2:3};function BM({conversation:e,onLeft:t}){let{strings:n}=te(),{client:r,user:i,report:a}=Z(),o=Gh(e),s=Pa(e).info?.policy,l=Zr((0,ju.useCallback)(h=>r.call("getMembers",{
conversation:e,users:[i]},{signal:h}),[r,e,i])),u=(o.items.find(h=>h.user===i)??l.value?.members[0])?.role??0,c=(h=1)=>{let g=CO[h];return g!==void 0&&u>=g},[x,f]=(0,ju.useState)(""),[d,m]=(0,ju.useState)(),
b=r.conversation(e),v=()=>b.add(d0(x)).then(m0).then(()=>f(""),a).finally(o.reload),p=h=>b.remove([h]).then(m0).then(h===i?t:o.reload,a);return(0,yt.jsxs)("div",{className:"qr-column",children:[c(s?.invite)&&
(0,yt.jsxs)("form",{className:"qr-add-members qr-field",onSubmit:h=>{h.preventDefault(),v()},children:[(0,yt.jsx)("input",{"aria-label":n.addPeople,placeholder:n.addPeople,title:n.peopleHint,autoCapitalize:"\
none",value:x,onChange:({target:h})=>f(h.value)}),(0,yt.jsx)("button",{className:"qr-button",disabled:d0(x).length===0,children:n.add})]}),(0,yt.jsx)(qs,{...o,label:n.members,keyOf:h=>h.user,children:h=>(0,yt.jsx)(
kO,{member:h,onRemove:c(s?.remove)&&h.role<u?g=>m({user:h.user,action:n.remove,question:n.confirmRemove(g)}):void 0})}),c(4)&&s&&s.preset!==6&&(0,yt.jsx)("button",{type:"button",className:"qr-button q\
r-danger qr-leave",onClick:()=>m({user:i,action:n.leave,question:n.confirmLeave}),children:n.leave}),d&&(0,yt.jsx)(f0,{...d,onConfirm:()=>{p(d.user)},onClose:()=>m(void 0)})]})}function kO({member:e,onRemove:t}){
let{strings:n,Avatar:r}=te(),i=ji(e.user),a=e.nickname||i?.profile?.name||e.user;return(0,yt.jsxs)("div",{className:"qr-row qr-member",children:[(0,yt.jsx)(r,{id:e.user,name:a,url:i?.profile?.avatar,online:i?.
presence?.online===1}),(0,yt.jsxs)("span",{className:"qr-row-body",children:[(0,yt.jsx)("b",{dir:"auto",children:a}),a!==e.user&&(0,yt.jsx)("small",{dir:"auto",children:e.user})]}),e.role>1&&(0,yt.jsx)(
"small",{children:e.role===3?n.owner:n.manager}),t&&(0,yt.jsx)(me,{icon:"close",label:`${n.remove} ${a}`,onClick:()=>t(a)})]})}var Jt=A(V(),1);var HM=A(V(),1);var Wh=A(P(),1),NO=3;function GM({timeline:{messages:e,loaded:t,moreNewer:n}}){let r=Ce(),i=$n(),a=t&&!n,[o,s]=(0,HM.useState)();a!==(o!==void 0)&&s(a?e.at(-1)?.seq??0n:void 0);let l=e.slice(-NO).filter(
({seq:u,from:c,streaming:x})=>o!==void 0&&u>o&&c!==i&&!x);return(0,Wh.jsx)("div",{className:"qr-sr-only",role:"log","aria-live":"polite","aria-label":r.newMessages,children:l.map(u=>(0,Wh.jsx)("p",{children:[
Ct(u),Er(u,r)].filter(Boolean).join(": ")},u.id))})}var zs=A(V(),1);function Ya(e){let t=new Date(Number(e));return Math.floor((t.getTime()-t.getTimezoneOffset()*6e4)/864e5)}function Vu(e){let t=Number.isFinite(e)?Math.max(Math.round(e),0):0;return`${Math.floor(t/60)}\
:${String(t%60).padStart(2,"0")}`}var _O={time:{timeStyle:"short"},full:{dateStyle:"medium",timeStyle:"short"},date:{dateStyle:"long"},shortDate:{dateStyle:"short"},weekday:{weekday:"short"}},p0=class{constructor(t){
this.locale=t}locale;#e={};#t;format(t,n){return(this.#e[t]??=new Intl.DateTimeFormat(this.locale,_O[t])).format(Number(n))}day(t){let n=Ya(t)-Ya(Date.now());return n!==0&&n!==-1?this.format("date",t):
(this.#t??=new Intl.RelativeTimeFormat(this.locale,{numeric:"auto"}),this.#t.format(n,"day"))}recent(t){let n=Ya(Date.now())-Ya(t);return this.format(n<=0?"time":n<7?"weekday":"shortDate",t)}size(t){let n=Math.
min(Math.floor(Math.log10(Number(t)||1)/3),3);return`${(Number(t)/1e3**n).toLocaleString(this.locale,{maximumFractionDigits:1})} ${["B","kB","MB","GB"][n]}`}};var FM=A(V(),1),$i=class extends FM.Component{state={};static getDerivedStateFromError(){return{failed:!0}}static getDerivedStateFromProps({version:t},n){return t===n.version?null:{version:t,failed:!1}}render(){
return this.state.failed?this.props.fallback:this.props.children}};var Ds=A(V(),1);var b0=A(V(),1);var h0=A(V(),1);var vt=A(P(),1);function jM({conversation:e,merged:{fileId:t,count:n}}){let{strings:r,formats:i,MessageContent:a}=te(),o=hn(),[s,l]=(0,h0.useState)(!1),{value:u,error:c}=Zr((0,h0.useCallback)(x=>s?mh(
o.conversation(e),t,{signal:x}):void 0,[o,e,t,s]));return(0,vt.jsxs)(vt.Fragment,{children:[(0,vt.jsxs)("button",{type:"button",className:"qr-card","aria-haspopup":"dialog",onClick:()=>l(!0),children:[
(0,vt.jsx)(ve,{name:"chat"}),(0,vt.jsxs)("span",{className:"qr-row-body",children:[(0,vt.jsx)("b",{children:r.merged}),(0,vt.jsx)("small",{children:r.messageCount(n)})]})]}),s&&(0,vt.jsx)(Yi,{label:r.
merged,onClose:()=>l(!1),children:u?.map(x=>(0,vt.jsxs)("article",{children:[(0,vt.jsxs)("div",{className:"qr-line",children:[(0,vt.jsx)("b",{dir:"auto",children:Ct(x)}),(0,vt.jsx)("small",{children:i.
format("full",x.timestampMillis)})]}),(0,vt.jsx)(a,{conversation:e,message:x})]},x.seq))??(0,vt.jsx)("p",{className:"qr-hint",children:c?.message??r.loading})})]})}var $a=A(V(),1);var Xi=A(P(),1);function VM({src:e,onError:t}){let[n,r]=(0,$a.useState)();return{src:n??e,onPlaying:()=>r(n??e),onError:()=>n&&n!==e?r(void 0):t()}}function YM({name:e,box:t,...n}){return(0,Xi.jsx)("v\
ideo",{className:"qr-image",style:t,"aria-label":e,controls:!0,playsInline:!0,preload:"metadata",...VM(n)})}function $M({seconds:e,...t}){let n=Ce(),r=(0,$a.useRef)(null),[i,a]=(0,$a.useState)(!1),[o,
s]=(0,$a.useState)(0),[l,u]=(0,$a.useState)(e),c=()=>{for(let x of document.querySelectorAll(".qr-audio audio"))x.pause();i||r.current?.play().catch(()=>a(!1))};return(0,Xi.jsxs)("div",{className:"qr-\
audio",role:"group","aria-label":n.audio,children:[(0,Xi.jsx)("audio",{ref:r,preload:e?"none":"metadata",...VM(t),onPlay:()=>a(!0),onPause:()=>a(!1),onEmptied:()=>a(!1),onTimeUpdate:({currentTarget:x})=>s(
x.ended?0:x.currentTime),onDurationChange:({currentTarget:x})=>Number.isFinite(x.duration)&&u(x.duration)}),(0,Xi.jsx)(me,{icon:i?"pause":"play",className:"qr-primary",label:i?n.pause:n.play,disabled:!t.
src,onClick:c}),(0,Xi.jsx)("input",{type:"range","aria-label":n.position,"aria-valuetext":Vu(o),max:l,step:"any",value:o,onChange:({target:x})=>s(r.current.currentTime=x.valueAsNumber)}),(0,Xi.jsx)("s\
mall",{children:Vu(o||l)})]})}var g0=A(P(),1);function Ki({href:e="",children:t}){return/^(https?:\/\/|mailto:)/i.test(e)?(0,g0.jsx)("a",{href:e,title:e,target:"_blank",rel:"noopener noreferrer nofollow ugc",children:t}):t}var RO=/(\b(?:https?:\/\/|www\.)[\p{L}\p{N}][^\s\p{C}<>"“”‘’…،؛؟\u3001-\u303f\uff01-\uff20]*)/iu;
function AO(e){let t=e.split(/[)\]]/).length-e.split(/[([]/).length,n=e.length;for(;".,;:!?'*".includes(e[n-1])||")]".includes(e[n-1])&&t-- >0;)n--;return e.slice(0,n)}function Qi({text:e}){return(0,g0.jsx)(
"p",{className:"qr-text",dir:"auto",children:e.split(RO).flatMap((t,n)=>{if(n%2===0)return[t];let r=AO(t);return[(0,g0.jsx)(Ki,{href:r.replace(/^www\./i,"https://$&"),children:r},n),t.slice(r.length)]})})}var pe=A(P(),1);function XM({conversation:e,element:{what:t}}){let{strings:n}=te();switch(t.case){case"image":case"audio":case"video":case"file":return(0,pe.jsx)(OO,{conversation:e,kind:t.case,media:t.
value},t.value.fileId||t.value.url);case"merged":return(0,pe.jsx)(jM,{conversation:e,merged:t.value});case"location":{let{latitude:r,longitude:i}=t.value;return(0,pe.jsxs)("div",{className:"qr-card",children:[
(0,pe.jsx)(ve,{name:"location"}),(0,pe.jsxs)("span",{className:"qr-row-body",children:[(0,pe.jsx)(Ki,{href:`https://www.openstreetmap.org/?mlat=${r}&mlon=${i}`,children:n.location}),(0,pe.jsxs)("small",
{dir:"ltr",children:[r.toFixed(4),", ",i.toFixed(4)]})]})]})}default:return(0,pe.jsx)("p",{className:"qr-note",children:n.unsupported})}}function Yu({width:e,height:t}){let n=e&&t?Math.min(Math.max(e/
t,.5),6):1.3333333333333333;return{width:Math.round(Math.max(Math.min(e||320,420,320*n),140)),aspectRatio:n}}function OO({conversation:e,kind:t,media:n}){let{strings:r,mediaUrl:i}=te(),{link:a,error:o}=Ph(
e,n.fileId),[s,l]=(0,b0.useState)(),u=a??n,c=()=>l(u),x=s===u,f=n.fileId?a?.original?.url:i?.(n.url),d=n.name||r[t],m=(0,pe.jsx)(eg,{name:d,size:n.size,href:n.fileId?f:n.url,note:o&&r.unavailable});if(t===
"file"||o||!n.fileId&&!f)return m;if(t==="image"){if(x)return(0,pe.jsx)("div",{className:"qr-image qr-broken",style:Yu(n),children:m});let b=n.format==="gif"?f:a?.large?.url??f;return(0,pe.jsx)(qO,{name:d,
box:Yu(n),preview:b,original:f,onError:c})}return x?m:t==="audio"?(0,pe.jsx)($M,{src:f,seconds:n.seconds,onError:c}):(0,pe.jsx)(YM,{src:f,name:d,box:Yu(n),onError:c})}function eg({name:e,size:t,href:n,
note:r}){let{formats:i}=te();return(0,pe.jsxs)("div",{className:"qr-card",children:[(0,pe.jsx)(ve,{name:"file"}),(0,pe.jsxs)("span",{className:"qr-row-body",children:[(0,pe.jsx)("b",{dir:"auto",children:(0,pe.jsx)(
Ki,{href:n,children:e})}),(0,pe.jsx)("small",{dir:"auto",children:r??(t>0&&i.size(t))})]})]})}function qO({name:e,box:t,preview:n,original:r,onError:i}){let{strings:a}=te(),[o,s]=(0,b0.useState)(!1),[
l,u]=(0,b0.useState)();return(0,pe.jsxs)(pe.Fragment,{children:[(0,pe.jsx)("button",{type:"button",className:"qr-image",style:t,"aria-label":e,"aria-haspopup":"dialog",onClick:()=>s(!0),children:n&&(0,pe.jsx)(
"img",{src:l??n,alt:e,referrerPolicy:"no-referrer",onLoad:()=>u(l??n),onError:i})}),o&&(0,pe.jsxs)(Yi,{label:e,className:"qr-lightbox",onClose:()=>s(!1),children:[(0,pe.jsx)("img",{src:r,alt:e,referrerPolicy:"\
no-referrer"}),(0,pe.jsx)("p",{children:(0,pe.jsx)(Ki,{href:r,children:a.openOriginal})})]})]})}var St=A(P(),1);function KM({unsent:e,continued:t}){let{strings:n,formats:r}=te(),{clientId:i,draft:a,files:o=[],failure:s}=e,{retry:l,discard:u}=Ih(e),c=Lh(i),x=Sr().status!=="connected",f=a.poll?.question??
Xn(a);return(0,St.jsx)("div",{className:"qr-message qr-own qr-unsent","data-continued":t||void 0,children:(0,St.jsxs)("div",{className:"qr-message-body",children:[(0,St.jsxs)("div",{className:"qr-bubb\
le",children:[o.map((d,m)=>(0,St.jsx)(LO,{clientId:i,index:m,...d},m)),f&&(0,St.jsx)(Qi,{text:f}),(0,St.jsxs)("small",{className:"qr-meta",children:[r.format("time",e.millis),!s&&(0,St.jsx)(ve,{name:"\
clock",label:n.sending})]})]}),s&&(0,St.jsx)("small",{className:"qr-danger",role:"alert",children:n.notSent(s.message)}),(0,St.jsxs)("div",{className:"qr-chips",children:[!s&&c!==void 0&&(0,St.jsx)("p\
rogress",{"aria-label":n.sending,value:c}),s&&(0,St.jsx)("button",{type:"button",className:"qr-chip",onClick:l,children:n.retry}),(s||x||o.length>0)&&(0,St.jsx)("button",{type:"button",className:"qr-c\
hip",onClick:u,children:n.discard})]})]})})}function LO({clientId:e,index:t,name:n,type:r,size:i}){let a=Oh(),o=/^image\/(png|jpeg|gif|webp|avif)$/.test(r),{value:s}=Zr((0,Ds.useCallback)(()=>o?a.file(
e,t):void 0,[a,e,t,o])),[l,u]=(0,Ds.useState)();return(0,Ds.useEffect)(()=>{if(!s)return;let c=new Image;return c.onload=()=>u(c),c.src=URL.createObjectURL(s),()=>{c.onload=null,URL.revokeObjectURL(c.
src)}},[s]),l?(0,St.jsx)("div",{className:"qr-image",style:Yu(l),children:(0,St.jsx)("img",{src:l.src,alt:n})}):(0,St.jsx)(eg,{name:n,size:i})}var Kn=e=>"draft"in e,QM=e=>Kn(e)?e.clientId:e.id,Is=e=>Kn(e)?e.millis:Number(e.timestampMillis);function Xa(e,t){let[n,r]=[0,e.length];for(;n<r;){let i=n+r>>1,a=e[i];Kn(a)||a.seq>=t?r=i:n=i+1}return n}
function tg(e,t){let n=t===void 0?void 0:e[Xa(e,t)];return n&&!Kn(n)&&n.seq===t?n:void 0}var DO=50;function ZM(e,t,n){for(let r=n;r<n+DO;r++){let i=e[r];if(!i||Kn(i))break;if(!tg(t,i.seq))continue;let a=Xa(
t,i.seq);if(a===r)break;return{rows:t.length-a===e.length-r?t:t.slice(0,a).concat(e.slice(r)),shift:!0}}return{rows:t,shift:!1}}var Zt=A(P(),1),IO=5*6e4,JM=(0,zs.memo)(function({row:t,previous:n,firstUnread:r,highlighted:i,tracker:a,onFocus:o,...s}){let{strings:l,formats:u,MessageView:c}=te(),x=$n(),f=(0,zs.useRef)(null),d=Kn(
t)?void 0:t.seq,m=Pe(()=>t);(0,zs.useEffect)(()=>d?a?.observe(f.current,m):void 0,[a,d,m]);let b=h=>Kn(h)?x:h.from,v=!n||Ya(Is(n))!==Ya(Is(t)),p=!v&&!r&&b(n)===b(t)&&Is(t)-Is(n)<IO;return(0,Zt.jsxs)(Zt.Fragment,
{children:[v&&(0,Zt.jsx)("div",{className:"qr-divider",children:(0,Zt.jsx)("span",{dir:"auto",children:u.day(Is(t))})}),r&&(0,Zt.jsx)("div",{className:"qr-divider qr-unread",children:(0,Zt.jsx)("span",
{children:l.newMessages})}),(0,Zt.jsx)("article",{ref:f,className:"qr-item",tabIndex:-1,"data-seq":d,"data-highlighted":i||void 0,onFocus:()=>o(d),children:(0,Zt.jsx)($i,{version:t,fallback:(0,Zt.jsx)(
"p",{className:"qr-system",children:l.unsupported}),children:Kn(t)?(0,Zt.jsx)(KM,{unsent:t,continued:p}):(0,Zt.jsx)(c,{...s,message:t,continued:p})})})]})});var Rn=A(V(),1);var zO=8,WM=1200;function eT(e,t){let{messages:n,unsent:r,moreNewer:i}=e,a=(0,Rn.useRef)(null),o=(0,Rn.useRef)(null),s=(0,Rn.useMemo)(()=>r.length===0||i?n:[...n,...r],[n,r,i]),[l,u]=(0,Rn.useState)({
rows:s,shift:!1}),[c,x]=(0,Rn.useState)(),[f,d]=(0,Rn.useState)(!0),m=(0,Rn.useRef)({following:t,jumping:!t,offset:0,jumps:0}).current,b=()=>{let{scrollHeight:g,scrollTop:y,clientHeight:C}=a.current;return g-
y-C},v=Pe(g=>{let y=a.current;if(!y?.clientHeight||!o.current?.viewportSize||m.jumping||c||l.rows!==s)return;y.scrollTop<m.offset&&!g&&(m.following=!1),m.following&&g&&!i&&(y.scrollTop=y.scrollHeight),
m.offset=y.scrollTop;let C=b();m.following=!i&&(m.following||C<=zO),d(m.following),e.more&&m.offset<WM&&e.loadOlder(),i&&C<WM&&e.loadNewer()});(0,Rn.useLayoutEffect)(()=>{let g=o.current;l.rows!==s?(document.
hidden&&l.rows.length>0&&s.length>l.rows.length&&(m.following=!1),u(ZM(l.rows,s,g?.findItemIndex(g.scrollOffset)??0))):c?(g?.scrollToIndex(Xa(s,c.seq),{align:c.align}),x(void 0)):v(!0)},[l,s,c,i,e.loaded,
v,m]);let p=Pe(async(g,y="center")=>{let C=++m.jumps,M=!m.jumping;m.jumping=!0;let N=await e.jumpTo(g);if(C===m.jumps)return m.jumping=!1,m.following=!N&&(m.following||!M),N?x({seq:N.seq,align:y}):v(!0),
N}),h=Pe(async()=>{let g=++m.jumps;m.jumping=!0,await e.jumpToLatest(),g===m.jumps&&(m.jumping=!1,m.following=!0,u(y=>({...y})))});return{scroller:a,list:o,...l,atEnd:f,jumpTo:p,jumpToEnd:h,onScroll:()=>v(
!1),onResize:()=>v(!0)}}var UO=[0,.002,.005,.01,.02,.05,.1,.2,.35,.5],y0=class{constructor(t){this.onSeen=t;document.addEventListener("visibilitychange",this.#l)}onSeen;#e=new IntersectionObserver(t=>this.#o(t),{threshold:UO});#t=new Map;#n=new Map;#r;observe(t,n){
return this.#t.set(t,n),this.#e.observe(t),()=>this.#i(t)}close(){this.#e.disconnect(),clearTimeout(this.#r),document.removeEventListener("visibilitychange",this.#l)}#i(t){this.#e.unobserve(t),this.#t.
delete(t),this.#n.delete(t)}#o(t){for(let{target:n,intersectionRatio:r,intersectionRect:i}of t)(r>=.5||i.height>=120)&&this.#t.has(n)?this.#n.set(n,this.#n.get(n)??!1):this.#n.delete(n);this.#l()}#l=()=>{
this.#n.size>0&&!document.hidden&&(this.#r??=setTimeout(()=>this.#a(),200))};#a(){this.#r=void 0;let t=[];for(let[n,r]of this.#n){let i=!document.hidden&&getComputedStyle(n).visibility==="visible";this.#n.
set(n,i),!(!i||!r)&&(t.push(this.#t.get(n)()),this.#i(n))}t.length>0&&this.onSeen(t),this.#l()}};var zt=A(P(),1),PO=2500;function v0(e){return(0,zt.jsx)(BO,{...e},`${e.thread} ${e.conversation}`)}function BO(e){let{chats:t}=Z(),n=Ua(e.conversation),r=(0,Jt.useSyncExternalStore)(t.subscribe,()=>t.
current),[i,a]=(0,Jt.useState)();return!i&&r&&n!==void 0&&a(n?.unread&&!e.thread?{unread:{seq:n.readSeq+1n}}:{}),(0,zt.jsx)(HO,{...e,firstUnread:i?.unread,marksRead:!!i,direct:!!n?.peer,unread:e.thread?
0:Number(n?.unread??0)},i?.unread?.seq)}function HO({conversation:e,thread:t,at:n,pageSize:r,onOpenThread:i,firstUnread:a,marksRead:o,direct:s,unread:l}){let u=Ce(),c=Fh(e,{thread:t,pageSize:r,at:n??a}),
{rows:x,jumpTo:f,jumpToEnd:d,...m}=eT(c,!n&&!a),b=Bh(e,t),v=Yn((0,Jt.useCallback)(()=>new y0(b),[b])),[p,h]=(0,Jt.useState)(),[g,y]=(0,Jt.useState)(),C=Pe(D=>i?.(D)),M=Pe(D=>{f(D).then(w=>y(w?.seq))});
(0,Jt.useEffect)(()=>{c.loaded&&(n?M(n):a&&f(a,"start"))},[c.loaded,n,a,M,f]),(0,Jt.useEffect)(()=>{let D=setTimeout(()=>y(void 0),PO);return()=>clearTimeout(D)},[g]),GO(e,t??"",()=>{d()});let N=a?Xa(
x,a.seq):-1,R=c.error?.message??(x.length===0&&(c.loading?u.loading:t?u.noReplies:u.noMessages));return(0,zt.jsxs)("div",{className:"qr-messages",children:[(0,zt.jsxs)("div",{ref:m.scroller,className:"\
qr-scroller",role:"region","aria-label":t?u.threadReplies:u.messages,tabIndex:0,onKeyDown:D=>FO(D,d),children:[(0,zt.jsx)("div",{className:"qr-spacer",children:x.length===0&&(0,zt.jsx)("p",{className:"\
qr-hint",children:R})}),(0,zt.jsx)(x0,{ref:m.list,data:x,shift:m.shift,bufferSize:400,keepMounted:p?[Xa(x,p)]:void 0,onScroll:m.onScroll,onResize:m.onResize,children:(D,w)=>{let B=Kn(D)?void 0:D;return(0,zt.jsx)(
JM,{conversation:e,row:D,previous:x[w-1],quoted:tg(x,B?.reply?.seq),receipt:B&&c.receipt(B.id),direct:s,firstUnread:!!B&&w===N&&(w>0||!c.more),focused:!!B&&B.seq===p,highlighted:!!B&&B.seq===g,tracker:o?
v:void 0,onFocus:h,onJump:M,onOpenThread:i&&C},QM(D))}})]}),x.length>0&&R&&(0,zt.jsx)("p",{className:"qr-banner",children:R}),!m.atEnd&&(0,zt.jsxs)("div",{className:"qr-to-end",children:[l>0&&(0,zt.jsx)(
"span",{className:"qr-count",role:"img","aria-label":u.unread(l),children:l}),(0,zt.jsx)(me,{icon:"down",label:u.jumpToLatest,onClick:()=>{m.scroller.current?.focus(),d()}})]}),(0,zt.jsx)(GM,{timeline:c})]})}
function GO(e,t,n){let{outbox:r}=Z(),i=Pe(n),a=(0,Jt.useRef)("");(0,Jt.useEffect)(()=>{let o=Date.now();return r.subscribe(()=>{let s=r.unsent.at(-1);!s||s.millis<o||s.clientId<=a.current||(a.current=
s.clientId,s.conversation===e&&(s.draft.thread??"")===t&&i())})},[r,e,t,i])}function FO(e,t){let{key:n,currentTarget:r}=e,i=e.target;if(!i.matches("input, textarea, video, pre, table")){if(n==="End")e.
preventDefault(),r.focus(),t();else if(i!==r)As(e,".qr-item");else if(n==="ArrowUp"||n==="ArrowDown"){e.preventDefault();let{bottom:a}=r.getBoundingClientRect();[...r.querySelectorAll(".qr-item")].findLast(
o=>o.getBoundingClientRect().top<a)?.focus({preventScroll:!0})}}}var tT=A(V(),1);var Ke=A(P(),1);function S0({conversation:e,onSelect:t,children:n}){let{strings:r}=te(),[i,a]=(0,tT.useState)(""),o=Vh(i,e),s=e?r.searchChat:r.search;return(0,Ke.jsxs)("div",{className:"qr-column",onKeyDown:Vi(
i?()=>a(""):void 0),children:[(0,Ke.jsxs)("label",{className:"qr-search",children:[(0,Ke.jsx)(ve,{name:"search"}),(0,Ke.jsx)("input",{type:"search","aria-label":s,placeholder:s,value:i,onChange:({target:l})=>a(
l.value)})]}),i.trim()?(0,Ke.jsx)(qs,{...o,label:r.results,empty:r.noResults,keyOf:l=>l.conversation+l.id,children:l=>(0,Ke.jsx)(jO,{message:l,query:i,onSelect:t})},i):n]})}function jO({message:e,query:t,
onSelect:n}){let{strings:r,formats:i}=te(),a=Ua(e.conversation);return(0,Ke.jsxs)("button",{type:"button",className:"qr-row qr-result",onClick:()=>n(e),children:[a&&(0,Ke.jsx)(Gu,{chat:a}),(0,Ke.jsxs)(
"span",{className:"qr-row-body",children:[(0,Ke.jsxs)("span",{className:"qr-line",children:[(0,Ke.jsx)("b",{dir:"auto",children:a?.title}),(0,Ke.jsx)("small",{children:i.recent(e.timestampMillis)})]}),
(0,Ke.jsxs)("span",{className:"qr-snippet",dir:"auto",children:[e.from&&(0,Ke.jsxs)(Ke.Fragment,{children:[(0,Ke.jsx)("bdi",{children:Ct(e)}),":"," "]}),VO(Er(e,r,1/0),t)]})]})]})}function VO(e,t){let n=t.
match(/[^\s"]+/g)??[t],r=new RegExp(`(${n.map(s=>s.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&")).join("|")})`,"i"),i=Math.max(e.search(r),0),a=[...e.slice(0,i)];return((a.length>20?"\u2026":"")+a.slice(-20).
join("")+e.slice(i,i+200)).split(r).map((s,l)=>l%2?(0,Ke.jsx)("mark",{children:s},l):s)}var Qn=A(P(),1);function nT({conversation:e,thread:t,at:n}){let{strings:r,formats:i,MessageContent:a,Composer:o}=te(),s=jh(e,t);return(0,Qn.jsxs)("div",{className:"qr-column",children:[s&&(0,Qn.jsxs)(
"article",{className:"qr-thread-root",tabIndex:0,children:[(0,Qn.jsxs)("div",{className:"qr-line",children:[(0,Qn.jsx)("b",{dir:"auto",children:Ct(s)}),(0,Qn.jsx)("small",{children:i.recent(s.timestampMillis)})]}),
(0,Qn.jsx)($i,{version:s,fallback:r.unsupported,children:(0,Qn.jsx)(a,{conversation:e,message:s})})]}),(0,Qn.jsx)(v0,{conversation:e,thread:t,at:n}),(0,Qn.jsx)(o,{conversation:e,thread:t},t)]})}var kt=A(P(),1);function rT(e){return(0,kt.jsx)(YO,{...e},e.conversation)}function YO({conversation:e,at:t,onBack:n,autoFocus:r}){let{strings:i,ConversationHeader:a,Composer:o}=te(),[s,l]=(0,Zi.useState)(),
[u,c]=(0,Zi.useState)(),[x,f]=(0,Zi.useState)(),d=({id:v,thread:p})=>{c({id:p||v}),l(p?{kind:"thread",thread:p,at:{id:v}}:void 0)};t!==x&&(f(t),t&&d(t));let m=v=>l(s?.kind===v?void 0:{kind:v}),b=()=>l(
void 0);return(0,kt.jsxs)("div",{className:"qr-conversation",onKeyDown:Vi(s?b:n),children:[(0,kt.jsxs)("div",{className:"qr-column qr-main","data-panel":!!s,children:[(0,kt.jsx)(a,{conversation:e,onBack:n,
onSearch:()=>m("searchChat"),onMembers:()=>m("members")}),(0,kt.jsx)(v0,{conversation:e,at:u,onOpenThread:v=>l({kind:"thread",thread:v})}),(0,kt.jsx)(o,{conversation:e,autoFocus:r})]}),s&&(0,kt.jsxs)(
$O,{title:i[s.kind],onClose:b,children:[s.kind==="thread"&&(0,kt.jsx)(nT,{conversation:e,thread:s.thread,at:s.at}),s.kind==="members"&&(0,kt.jsx)(BM,{conversation:e,onLeft:n??b}),s.kind==="searchChat"&&
(0,kt.jsx)(S0,{conversation:e,onSelect:d})]},s.kind==="thread"?s.thread:s.kind)]})}function $O({title:e,onClose:t,children:n}){let{strings:r}=te(),i=(0,Zi.useRef)(null);return(0,Zi.useEffect)(()=>{let a=i.
current,o=document.activeElement;return(a.querySelector("textarea, [type=search]")??a).focus(),()=>{(document.activeElement===document.body||a.contains(document.activeElement))&&o?.focus({preventScroll:!0})}},
[]),(0,kt.jsxs)("section",{ref:i,className:"qr-panel","aria-label":e,tabIndex:-1,children:[(0,kt.jsxs)("div",{className:"qr-header",children:[(0,kt.jsx)("h2",{className:"qr-row-body",children:e}),(0,kt.jsx)(
me,{icon:"close",label:r.close,onClick:t})]}),n]})}var Nr=A(V(),1);var Zn=A(V(),1);var Ps=A(V(),1);var Us=A(P(),1),XO=600,KO=["audio/mp4;codecs=mp4a.40.2","audio/webm;codecs=opus","audio/mp4"];function iT(){return typeof MediaRecorder<"u"&&!!navigator.mediaDevices}var ng=e=>e.getTracks().forEach(t=>t.
stop());function QO(e,t){let n=new MediaRecorder(e,{mimeType:KO.find(s=>MediaRecorder.isTypeSupported(s))});n.start();let r=performance.now(),i=()=>Math.round((performance.now()-r)/100)/10,a=setInterval(
()=>i()<XO?t(i()):n.stop(),250),o=new Promise(s=>{n.ondataavailable=({data:l})=>{clearInterval(a),ng(e);let u=l.type.split(";")[0];s([new File([l],`voice.${u==="audio/mp4"?"m4a":u.split("/")[1]}`,{type:u}),
i()])}});return()=>(n.stop(),o)}function aT({onRecorded:e,onClose:t}){let n=Ce(),{report:r}=Z(),[i,a]=(0,Ps.useState)(0),o=(0,Ps.useRef)(null),s=Pe(u=>{r(new Error(n.noMicrophone,{cause:u})),t()});(0,Ps.useEffect)(
()=>{let u=!0,c;return navigator.mediaDevices.getUserMedia({audio:!0}).then(x=>{c=x,u?o.current=QO(c,a):ng(c)}).catch(x=>u&&s(x)),()=>{u=!1,o.current?.(),c&&ng(c)}},[s]);let l=()=>{o.current?.().then(
u=>e(...u)),t()};return(0,Us.jsxs)("div",{className:"qr-composer-bar",onKeyDown:Vi(t),children:[(0,Us.jsx)(me,{icon:"trash",label:n.discard,onClick:t,autoFocus:!0}),(0,Us.jsxs)("span",{className:"qr-r\
ecording",role:"timer",children:[n.recording," ",Vu(i)]}),(0,Us.jsx)(me,{icon:"send",className:"qr-primary",label:n.send,disabled:i<.5,onClick:l})]})}var Se=A(P(),1),oT=()=>matchMedia("(pointer: coarse)").matches;function sT(e){return(0,Se.jsx)(ZO,{...e},`${e.thread} ${e.conversation}`)}function ZO({conversation:e,thread:t,autoFocus:n}){let r=Ce(),
i=zh(e,t),{text:a,editing:o,saveDraft:s}=i,l=o??i.replyTo,u=(0,Zn.useRef)(null),c=(0,Zn.useRef)(null),[x,f]=(0,Zn.useState)(),[d,m]=(0,Zn.useState)([]);(0,Zn.useEffect)(()=>{(l||(n||x===!1)&&!oT())&&u.
current?.focus()},[l,n,x]),(0,Zn.useEffect)(()=>(document.addEventListener("visibilitychange",s),()=>document.removeEventListener("visibilitychange",s)),[s]),(0,Zn.useLayoutEffect)(()=>WO(u.current),[
a]);let b=()=>{i.sendFiles(d),m([]),i.submit(),u.current?.focus()},v=g=>{g.key!=="Enter"||g.shiftKey||Jh(g)||oT()||(g.preventDefault(),b())},p=(g,{files:y})=>{y.length!==0&&(g.preventDefault(),m([...d,
...y]))},h=t?r.replyInThread:r.message;return(0,Se.jsxs)("div",{className:"qr-composer",onKeyDown:Vi(l&&i.cancel),onDragOver:g=>g.dataTransfer.types.includes("Files")&&g.preventDefault(),onDrop:g=>p(g,
g.dataTransfer),children:[(0,Se.jsx)(JO,{composer:i}),d.map((g,y)=>(0,Se.jsxs)("div",{className:"qr-composer-note",children:[(0,Se.jsx)(ve,{name:"file"}),(0,Se.jsx)("span",{className:"qr-row-body",children:(0,Se.jsx)(
"b",{dir:"auto",children:g.name})}),(0,Se.jsx)(me,{icon:"close",label:`${r.remove} ${g.name}`,onClick:()=>m(d.filter(C=>C!==g))})]},y)),x?(0,Se.jsx)(aT,{onRecorded:(g,y)=>i.sendFiles([{file:g,media:{seconds:y}}]),
onClose:()=>f(!1)}):(0,Se.jsxs)("div",{className:"qr-composer-bar",children:[(0,Se.jsx)(me,{icon:"attach",label:r.attach,disabled:!!o,onClick:()=>c.current?.click()}),(0,Se.jsx)("input",{ref:c,type:"f\
ile",multiple:!0,hidden:!0,onChange:({target:g})=>{i.sendFiles([...g.files??[]]),g.value=""}}),(0,Se.jsx)("textarea",{ref:u,rows:1,dir:a?"auto":void 0,"aria-label":h,placeholder:h,"aria-invalid":i.excess>
0,value:a,onChange:({target:g})=>i.setText(g.value),onKeyDown:v,onPaste:g=>g.clipboardData.getData("text/plain")||p(g,g.clipboardData)}),!a&&!o&&iT()&&(0,Se.jsx)(me,{icon:"microphone",label:r.record,onClick:()=>f(
!0)}),(0,Se.jsx)(me,{icon:o?"check":"send",className:"qr-primary",label:o?r.save:r.send,disabled:!i.canSubmit&&d.length===0,onClick:b})]})]})}function JO({composer:e}){let t=Ce(),{editing:n,excess:r}=e,
i=n??e.replyTo,a=()=>{e.sendFiles([new File([e.text],"message.txt",{type:"text/plain"})]),e.setText("")};return(0,Se.jsxs)(Se.Fragment,{children:[i&&(0,Se.jsxs)("div",{className:"qr-composer-note",children:[
(0,Se.jsx)(ve,{name:n?"edit":"reply"}),(0,Se.jsxs)("span",{className:"qr-row-body",role:"status",children:[(0,Se.jsx)("b",{children:n?t.editing:t.replyingTo(Ct(i))}),(0,Se.jsx)("small",{dir:"auto",children:Er(
i,t)})]}),(0,Se.jsx)(me,{icon:"close",label:t.cancel,onClick:e.cancel})]}),r>0&&(0,Se.jsxs)("div",{className:"qr-composer-note",children:[(0,Se.jsx)("span",{className:"qr-row-body qr-danger",role:"ale\
rt",children:t.tooLong(r)}),!n&&(0,Se.jsx)("button",{type:"button",className:"qr-button",onClick:a,children:t.sendAsFile})]})]})}function WO(e){!e||CSS.supports("field-sizing","content")||(e.style.height=
"",e.value&&(e.style.height=`${e.scrollHeight}px`))}var Wt=A(P(),1);function lT({conversation:e,onBack:t,onSearch:n,onMembers:r}){let{strings:i}=te(),{client:a,report:o}=Z(),s=Ua(e),l=tq(e,s),u=[e];return(0,Wt.jsxs)("div",{className:"qr-header",children:[
t&&(0,Wt.jsx)(me,{icon:"back",className:"qr-back",label:i.back,onClick:t}),s&&(0,Wt.jsx)(Gu,{chat:s}),(0,Wt.jsxs)("div",{className:"qr-row-body",children:[(0,Wt.jsx)("h2",{className:"qr-title",dir:"au\
to",children:s===null?(0,Wt.jsx)(eq,{conversation:e}):s?.title}),(0,Wt.jsx)("small",{className:"qr-subtitle",dir:"auto",children:l})]}),n&&(0,Wt.jsx)(me,{icon:"search",label:i.searchChat,onClick:n}),r&&
s&&!s.peer&&(0,Wt.jsx)(me,{icon:"members",label:i.members,onClick:r}),s&&(0,Wt.jsxs)(Fu,{icon:"more",label:i.chatOptions,children:[(0,Wt.jsx)(Jr,{icon:"pin",label:s.pinned?i.unpin:i.pin,onClick:()=>{a.
call("setChats",{conversations:u,pinned:!s.pinned}).catch(o)}}),(0,Wt.jsx)(Jr,{icon:Ls(s)?"bell":"muted",label:Ls(s)?i.unmute:i.mute,onClick:()=>{a.call("setNotify",{conversations:u,notify:Ls(s)?1:2}).
catch(o)}})]})]})}function eq({conversation:e}){return Pa(e).info?.name}function tq(e,t){let{strings:n,formats:r}=te(),{status:i}=Sr(),a=qh(e),o=zu(a[0]),s=ji(t?.peer)?.presence;return i!=="connected"?
i==="connecting"?n.connecting:"":o?n.typing(o,a.length-1):t?.peer?s?.online?s.online===1?n.online:s.seenMillis?n.lastSeen(r.recent(s.seenMillis)):n.offline:"":t?n.memberCount(t.memberCount):""}var Bs=(e,t,n=`${t}s`)=>`${e} ${e===1?t:n}`,uT={cancel:"Cancel",close:"Close",loading:"Loading\u2026",you:"You",connecting:"Connecting\u2026",reconnecting:"Reconnecting\u2026 Messages will be sent when you\
 are back online.",signedOut:e=>`Signed out: ${e}`,chats:"Chats",noChats:"No chats yet",chooseChat:"Choose a chat, or start a new one",draft:"Draft",muted:"Muted",pinned:"Pinned",mentioned:"You were m\
entioned",unread:e=>`${e} unread`,newChat:"New chat",people:"People",peopleHint:"User ids, separated by commas",groupName:"Group name",optional:"Optional",start:"Start",search:"Search messages",searchChat:"\
Search this chat",results:"Search results",noResults:"No messages found",back:"Back to chats",chatOptions:"Chat options",pin:"Pin",unpin:"Unpin",mute:"Mute",unmute:"Unmute",online:"Online",offline:"Of\
fline",lastSeen:e=>`Last seen ${e}`,typing:(e,t)=>t?`${e} and ${Bs(t,"other")} are typing\u2026`:`${e} is typing\u2026`,members:"Members",memberCount:e=>Bs(e,"member"),owner:"Owner",manager:"Manager",
addPeople:"Add people by id",add:"Add",remove:"Remove",confirmRemove:e=>`Remove ${e} from this group?`,leave:"Leave group",confirmLeave:"You will no longer see this group's messages.",messages:"Messag\
es",noMessages:"No messages yet",newMessages:"New messages",jumpToLatest:"Jump to latest",thread:"Thread",threadReplies:"Replies",noReplies:"No replies yet",replies:e=>Bs(e,"reply","replies"),earlierMessage:"\
Earlier message",sending:"Sending\u2026",notSent:e=>`Not sent: ${e}`,sent:"Sent",seen:"Seen",seenBy:(e,t)=>`Seen by ${e} of ${t}`,edited:"Edited",stopped:"Stopped",forwarded:"Forwarded",disappearing:"\
Disappearing message",recalled:"Message recalled",unsupported:"This message cannot be shown here",react:"React",reply:"Reply",replyInThread:"Reply in thread",moreActions:"More actions",copy:"Copy text",
edit:"Edit",recall:"Recall",deleteForMe:"Delete for me",confirmDelete:"The message will be deleted on all your devices. Others will still see it.",retry:"Retry",discard:"Discard",stop:"Stop generating",
image:"Photo",audio:"Voice message",video:"Video",file:"File",location:"Location",merged:"Chat history",messageCount:e=>Bs(e,"message"),unavailable:"Not available",openOriginal:"Open original",play:"P\
lay",pause:"Pause",position:"Position",poll:"Poll",votes:e=>Bs(e,"vote"),multipleChoice:"Multiple choice",anonymous:"Anonymous",pollClosed:"Closed",voiceCall:"Voice call",videoCall:"Video call",answered:"\
Answered",declined:"Declined",cancelled:"Cancelled",missed:"No answer",message:"Message",send:"Send",save:"Save",attach:"Attach files",editing:"Editing",replyingTo:e=>`Replying to ${e}`,tooLong:e=>`Th\
is message is ${Bs(e,"character")} too long.`,sendAsFile:"Send as a file",record:"Record a voice message",recording:"Recording",noMicrophone:"Cannot record. Connect a microphone, and allow this page t\
o use it."};var cT={cancel:"\u53D6\u6D88",close:"\u5173\u95ED",loading:"\u52A0\u8F7D\u4E2D\u2026",you:"\u6211",connecting:"\u8FDE\u63A5\u4E2D\u2026",reconnecting:"\u6B63\u5728\u91CD\u65B0\u8FDE\u63A5\u2026\u6062\u590D\u540E\u5C06\u81EA\u52A8\u53D1\u9001\u6D88\u606F\u3002",
signedOut:e=>`\u5DF2\u9000\u51FA\u767B\u5F55\uFF1A${e}`,chats:"\u804A\u5929",noChats:"\u6682\u65E0\u804A\u5929",chooseChat:"\u9009\u62E9\u4E00\u4E2A\u804A\u5929\uFF0C\u6216\u53D1\u8D77\u65B0\u804A\u5929",
draft:"\u8349\u7A3F",muted:"\u5DF2\u5F00\u542F\u514D\u6253\u6270",pinned:"\u5DF2\u7F6E\u9876",mentioned:"\u6709\u4EBA@\u6211",unread:e=>`${e} \u6761\u672A\u8BFB`,newChat:"\u53D1\u8D77\u804A\u5929",people:"\
\u6210\u5458",peopleHint:"\u7528\u6237 ID\uFF0C\u7528\u9017\u53F7\u5206\u9694",groupName:"\u7FA4\u540D\u79F0",optional:"\u9009\u586B",start:"\u5F00\u59CB\u804A\u5929",search:"\u641C\u7D22\u6D88\u606F",
searchChat:"\u67E5\u627E\u804A\u5929\u8BB0\u5F55",results:"\u641C\u7D22\u7ED3\u679C",noResults:"\u672A\u627E\u5230\u76F8\u5173\u6D88\u606F",back:"\u8FD4\u56DE\u804A\u5929\u5217\u8868",chatOptions:"\u804A\u5929\u8BBE\
\u7F6E",pin:"\u7F6E\u9876",unpin:"\u53D6\u6D88\u7F6E\u9876",mute:"\u6D88\u606F\u514D\u6253\u6270",unmute:"\u5173\u95ED\u514D\u6253\u6270",online:"\u5728\u7EBF",offline:"\u79BB\u7EBF",lastSeen:e=>`\u6700\u540E\u5728\u7EBF\
\uFF1A${e}`,typing:(e,t)=>t?`${e} \u7B49 ${t+1} \u4EBA\u6B63\u5728\u8F93\u5165\u2026`:`${e} \u6B63\u5728\u8F93\u5165\u2026`,members:"\u7FA4\u6210\u5458",memberCount:e=>`${e} \u4F4D\u6210\u5458`,owner:"\
\u7FA4\u4E3B",manager:"\u7BA1\u7406\u5458",addPeople:"\u8F93\u5165 ID \u6DFB\u52A0\u6210\u5458",add:"\u6DFB\u52A0",remove:"\u79FB\u9664",confirmRemove:e=>`\u786E\u5B9A\u5C06 ${e} \u79FB\u51FA\u7FA4\u804A\uFF1F`,
leave:"\u9000\u51FA\u7FA4\u804A",confirmLeave:"\u9000\u51FA\u540E\u5C06\u65E0\u6CD5\u67E5\u770B\u6B64\u7FA4\u7684\u6D88\u606F\u3002",messages:"\u6D88\u606F\u5217\u8868",noMessages:"\u6682\u65E0\u6D88\u606F",
newMessages:"\u65B0\u6D88\u606F",jumpToLatest:"\u56DE\u5230\u6700\u65B0\u6D88\u606F",thread:"\u8BDD\u9898",threadReplies:"\u8BDD\u9898\u56DE\u590D",noReplies:"\u6682\u65E0\u56DE\u590D",replies:e=>`${e}\
 \u6761\u56DE\u590D`,earlierMessage:"\u8F83\u65E9\u7684\u6D88\u606F",sending:"\u53D1\u9001\u4E2D\u2026",notSent:e=>`\u53D1\u9001\u5931\u8D25\uFF1A${e}`,sent:"\u5DF2\u53D1\u9001",seen:"\u5DF2\u8BFB",seenBy:(e,t)=>`${e}\
/${t} \u4EBA\u5DF2\u8BFB`,edited:"\u5DF2\u7F16\u8F91",stopped:"\u5DF2\u505C\u6B62",forwarded:"\u8F6C\u53D1",disappearing:"\u9650\u65F6\u6D88\u606F",recalled:"\u6D88\u606F\u5DF2\u64A4\u56DE",unsupported:"\
\u6682\u4E0D\u652F\u6301\u663E\u793A\u6B64\u6D88\u606F",react:"\u8868\u60C5\u56DE\u5E94",reply:"\u56DE\u590D",replyInThread:"\u5728\u8BDD\u9898\u4E2D\u56DE\u590D",moreActions:"\u66F4\u591A\u64CD\u4F5C",
copy:"\u590D\u5236",edit:"\u7F16\u8F91",recall:"\u64A4\u56DE",deleteForMe:"\u5220\u9664",confirmDelete:"\u6B64\u6D88\u606F\u5C06\u4ECE\u4F60\u7684\u6240\u6709\u8BBE\u5907\u4E0A\u5220\u9664\uFF0C\u5176\u4ED6\u4EBA\u4ECD\u53EF\u770B\u5230\u3002",
retry:"\u91CD\u8BD5",discard:"\u653E\u5F03",stop:"\u505C\u6B62\u751F\u6210",image:"\u56FE\u7247",audio:"\u8BED\u97F3\u6D88\u606F",video:"\u89C6\u9891",file:"\u6587\u4EF6",location:"\u4F4D\u7F6E",merged:"\
\u804A\u5929\u8BB0\u5F55",messageCount:e=>`${e} \u6761\u6D88\u606F`,unavailable:"\u6587\u4EF6\u4E0D\u53EF\u7528",openOriginal:"\u67E5\u770B\u539F\u56FE",play:"\u64AD\u653E",pause:"\u6682\u505C",position:"\
\u64AD\u653E\u8FDB\u5EA6",poll:"\u6295\u7968",votes:e=>`${e} \u4EBA\u53C2\u4E0E`,multipleChoice:"\u591A\u9009",anonymous:"\u533F\u540D",pollClosed:"\u5DF2\u7ED3\u675F",voiceCall:"\u8BED\u97F3\u901A\u8BDD",
videoCall:"\u89C6\u9891\u901A\u8BDD",answered:"\u5DF2\u63A5\u542C",declined:"\u5DF2\u62D2\u7EDD",cancelled:"\u5DF2\u53D6\u6D88",missed:"\u672A\u63A5\u542C",message:"\u8F93\u5165\u6D88\u606F",send:"\u53D1\u9001",
save:"\u4FDD\u5B58",attach:"\u53D1\u9001\u6587\u4EF6",editing:"\u7F16\u8F91\u6D88\u606F",replyingTo:e=>`\u56DE\u590D ${e}`,tooLong:e=>`\u6D88\u606F\u8FC7\u957F\uFF0C\u8D85\u51FA ${e} \u4E2A\u5B57\u7B26\u3002`,
sendAsFile:"\u4EE5\u6587\u4EF6\u53D1\u9001",record:"\u5F55\u5236\u8BED\u97F3\u6D88\u606F",recording:"\u5F55\u97F3\u4E2D",noMicrophone:"\u65E0\u6CD5\u5F55\u97F3\u3002\u8BF7\u8FDE\u63A5\u9EA6\u514B\u98CE\uFF0C\u5E76\u5141\u8BB8\u6B64\u9875\u9762\u4F7F\u7528\u3002"};var An=A(P(),1);function xT({conversation:e,message:t,poll:n}){let r=Ce(),{vote:i}=Ha(e,t),{counts:a=[],voters:o=0,closed:s=!1,own:l=[]}=t.pollResults??{},u=c=>i(l.includes(c)?l.filter(x=>x!==c):n.multiple?
[...l,c].sort((x,f)=>x-f):[c]);return(0,An.jsxs)("div",{className:"qr-poll",role:"group","aria-label":r.poll,children:[(0,An.jsx)("b",{dir:"auto",children:n.question}),n.options.map((c,x)=>(0,An.jsxs)(
"button",{type:"button","aria-pressed":l.includes(x),disabled:s||!t.id,onClick:()=>u(x),children:[(0,An.jsx)("span",{className:"qr-poll-mark",children:l.includes(x)&&(0,An.jsx)(ve,{name:"check"})}),(0,An.jsx)(
"bdi",{children:c})," ",(0,An.jsx)("span",{children:a[x]??0}),(0,An.jsx)("span",{className:"qr-poll-bar",children:(0,An.jsx)("span",{style:{width:`${100*(a[x]??0)/(o||1)}%`}})})]},x)),(0,An.jsx)("smal\
l",{dir:"auto",children:[r.votes(o),n.multiple&&r.multipleChoice,n.anonymous&&r.anonymous,s&&r.pollClosed].filter(Boolean).join(" \xB7 ")})]})}var Jn=A(P(),1);function fT({conversation:e,message:t}){let{strings:n,Attachment:r,Markdown:i}=te();if(t.recalled)return(0,Jn.jsx)("p",{className:"qr-note",children:n.recalled});if(t.call)return(0,Jn.jsxs)(
"p",{className:"qr-card",children:[(0,Jn.jsx)(ve,{name:"call"}),Xh(t.call,n)]});if(t.poll)return(0,Jn.jsx)(xT,{conversation:e,message:t,poll:t.poll});let a=Xn(t);return a!==void 0&&Ns(t)&&t.elements.every(
({what:o})=>o.case==="text")?(0,Jn.jsx)(i,{text:a,streaming:t.streaming}):t.elements.length>0?t.elements.map((o,s)=>o.what.case==="text"?(0,Jn.jsx)(Qi,{text:o.what.value},s):(0,Jn.jsx)(r,{conversation:e,
element:o},s)):a===void 0?(0,Jn.jsx)("p",{className:"qr-note",children:n.unsupported}):(0,Jn.jsx)(Qi,{text:a})}var Ws=A(V(),1);function dT(e,t){let n=t||{};return(e[e.length-1]===""?[...e,""]:e).join((n.padRight?" ":"")+","+(n.padLeft===!1?"":" ")).trim()}var nq=/^[$_\p{ID_Start}][$_\u{200C}\u{200D}\p{ID_Continue}]*$/u,rq=/^[$_\p{ID_Start}][-$_\u{200C}\u{200D}\p{ID_Continue}]*$/u,iq={};function E0(e,t){return((t||iq).jsx?rq:nq).test(e)}var aq=/[ \t\n\f\r]/g;function rg(e){return typeof e=="object"?e.type==="text"?mT(e.value):!1:mT(e)}function mT(e){return e.replace(aq,"")===""}var Wr=class{constructor(t,n,r){this.normal=n,this.property=t,r&&(this.space=r)}};Wr.prototype.normal={};Wr.prototype.property={};Wr.prototype.space=void 0;function ig(e,t){let n={},r={};for(let i of e)Object.assign(n,i.property),Object.assign(r,i.normal);return new Wr(n,r,t)}function $u(e){return e.toLowerCase()}var ot=class{constructor(t,n){this.attribute=n,this.property=t}};ot.prototype.attribute="";ot.prototype.booleanish=!1;ot.prototype.boolean=!1;ot.prototype.commaOrSpaceSeparated=!1;ot.prototype.commaSeparated=
!1;ot.prototype.defined=!1;ot.prototype.mustUseProperty=!1;ot.prototype.number=!1;ot.prototype.overloadedBoolean=!1;ot.prototype.property="";ot.prototype.spaceSeparated=!1;ot.prototype.space=void 0;var Xu={};Fb(Xu,{boolean:()=>K,booleanish:()=>Ge,commaOrSpaceSeparated:()=>en,commaSeparated:()=>ei,number:()=>O,overloadedBoolean:()=>w0,spaceSeparated:()=>he});var oq=0,K=Ka(),Ge=Ka(),w0=Ka(),O=Ka(),
he=Ka(),ei=Ka(),en=Ka();function Ka(){return 2**++oq}var ag=Object.keys(Xu),Qa=class extends ot{constructor(t,n,r,i){let a=-1;if(super(t,n),pT(this,"space",i),typeof r=="number")for(;++a<ag.length;){let o=ag[a];pT(this,ag[a],(r&Xu[o])===Xu[o])}}};Qa.prototype.
defined=!0;function pT(e,t,n){n&&(e[t]=n)}function On(e){let t={},n={};for(let[r,i]of Object.entries(e.properties)){let a=new Qa(r,e.transform(e.attributes||{},r),i,e.space);e.mustUseProperty&&e.mustUseProperty.includes(r)&&(a.mustUseProperty=
!0),t[r]=a,n[$u(r)]=r,n[$u(a.attribute)]=r}return new Wr(t,n,e.space)}var og=On({properties:{ariaActiveDescendant:null,ariaAtomic:Ge,ariaAutoComplete:null,ariaBusy:Ge,ariaChecked:Ge,ariaColCount:O,ariaColIndex:O,ariaColSpan:O,ariaControls:he,ariaCurrent:null,ariaDescribedBy:he,
ariaDetails:null,ariaDisabled:Ge,ariaDropEffect:he,ariaErrorMessage:null,ariaExpanded:Ge,ariaFlowTo:he,ariaGrabbed:Ge,ariaHasPopup:null,ariaHidden:Ge,ariaInvalid:null,ariaKeyShortcuts:null,ariaLabel:null,
ariaLabelledBy:he,ariaLevel:O,ariaLive:null,ariaModal:Ge,ariaMultiLine:Ge,ariaMultiSelectable:Ge,ariaOrientation:null,ariaOwns:he,ariaPlaceholder:null,ariaPosInSet:O,ariaPressed:Ge,ariaReadOnly:Ge,ariaRelevant:null,
ariaRequired:Ge,ariaRoleDescription:he,ariaRowCount:O,ariaRowIndex:O,ariaRowSpan:O,ariaSelected:Ge,ariaSetSize:O,ariaSort:null,ariaValueMax:O,ariaValueMin:O,ariaValueNow:O,ariaValueText:null,role:null},
transform(e,t){return t==="role"?t:"aria-"+t.slice(4).toLowerCase()}});function M0(e,t){return t in e?e[t]:t}function T0(e,t){return M0(e,t.toLowerCase())}var hT=On({attributes:{acceptcharset:"accept-charset",classname:"class",htmlfor:"for",httpequiv:"http-equiv"},mustUseProperty:["checked","multiple","muted","selected"],properties:{abbr:null,accept:ei,
acceptCharset:he,accessKey:he,action:null,allow:null,allowFullScreen:K,allowPaymentRequest:K,allowUserMedia:K,alpha:K,alt:null,as:null,async:K,autoCapitalize:null,autoComplete:he,autoFocus:K,autoPlay:K,
blocking:he,capture:null,charSet:null,checked:K,cite:null,className:he,closedBy:null,colorSpace:null,cols:O,colSpan:O,command:null,commandFor:null,content:null,contentEditable:Ge,controls:K,controlsList:he,
coords:O|ei,crossOrigin:null,data:null,dateTime:null,decoding:null,default:K,defer:K,dir:null,dirName:null,disabled:K,download:w0,draggable:Ge,encType:null,enterKeyHint:null,fetchPriority:null,form:null,
formAction:null,formEncType:null,formMethod:null,formNoValidate:K,formTarget:null,headers:he,height:O,hidden:w0,high:O,href:null,hrefLang:null,htmlFor:he,httpEquiv:he,id:null,imageSizes:null,imageSrcSet:null,
inert:K,inputMode:null,integrity:null,is:null,isMap:K,itemId:null,itemProp:he,itemRef:he,itemScope:K,itemType:he,kind:null,label:null,lang:null,language:null,list:null,loading:null,loop:K,low:O,manifest:null,
max:null,maxLength:O,media:null,method:null,min:null,minLength:O,multiple:K,muted:K,name:null,nonce:null,noModule:K,noValidate:K,onAbort:null,onAfterPrint:null,onAuxClick:null,onBeforeMatch:null,onBeforePrint:null,
onBeforeToggle:null,onBeforeUnload:null,onBlur:null,onCancel:null,onCanPlay:null,onCanPlayThrough:null,onChange:null,onClick:null,onClose:null,onContextLost:null,onContextMenu:null,onContextRestored:null,
onCopy:null,onCueChange:null,onCut:null,onDblClick:null,onDrag:null,onDragEnd:null,onDragEnter:null,onDragExit:null,onDragLeave:null,onDragOver:null,onDragStart:null,onDrop:null,onDurationChange:null,
onEmptied:null,onEnded:null,onError:null,onFocus:null,onFormData:null,onHashChange:null,onInput:null,onInvalid:null,onKeyDown:null,onKeyPress:null,onKeyUp:null,onLanguageChange:null,onLoad:null,onLoadedData:null,
onLoadedMetadata:null,onLoadEnd:null,onLoadStart:null,onMessage:null,onMessageError:null,onMouseDown:null,onMouseEnter:null,onMouseLeave:null,onMouseMove:null,onMouseOut:null,onMouseOver:null,onMouseUp:null,
onOffline:null,onOnline:null,onPageHide:null,onPageShow:null,onPaste:null,onPause:null,onPlay:null,onPlaying:null,onPopState:null,onProgress:null,onRateChange:null,onRejectionHandled:null,onReset:null,
onResize:null,onScroll:null,onScrollEnd:null,onSecurityPolicyViolation:null,onSeeked:null,onSeeking:null,onSelect:null,onSlotChange:null,onStalled:null,onStorage:null,onSubmit:null,onSuspend:null,onTimeUpdate:null,
onToggle:null,onUnhandledRejection:null,onUnload:null,onVolumeChange:null,onWaiting:null,onWheel:null,open:K,optimum:O,pattern:null,ping:he,placeholder:null,playsInline:K,popover:null,popoverTarget:null,
popoverTargetAction:null,poster:null,preload:null,readOnly:K,referrerPolicy:null,rel:he,required:K,reversed:K,rows:O,rowSpan:O,sandbox:he,scope:null,scoped:K,seamless:K,selected:K,shadowRootClonable:K,
shadowRootCustomElementRegistry:K,shadowRootDelegatesFocus:K,shadowRootMode:null,shadowRootSerializable:K,shape:null,size:O,sizes:null,slot:null,span:O,spellCheck:Ge,src:null,srcDoc:null,srcLang:null,
srcSet:null,start:O,step:null,style:null,tabIndex:O,target:null,title:null,translate:null,type:null,typeMustMatch:K,useMap:null,value:Ge,width:O,wrap:null,writingSuggestions:null,align:null,aLink:null,
archive:he,axis:null,background:null,bgColor:null,border:O,borderColor:null,bottomMargin:O,cellPadding:null,cellSpacing:null,char:null,charOff:null,classId:null,clear:null,code:null,codeBase:null,codeType:null,
color:null,compact:K,declare:K,event:null,face:null,frame:null,frameBorder:null,hSpace:O,leftMargin:O,link:null,longDesc:null,lowSrc:null,marginHeight:O,marginWidth:O,noResize:K,noHref:K,noShade:K,noWrap:K,
object:null,profile:null,prompt:null,rev:null,rightMargin:O,rules:null,scheme:null,scrolling:Ge,standby:null,summary:null,text:null,topMargin:O,valueType:null,version:null,vAlign:null,vLink:null,vSpace:O,
allowTransparency:null,autoCorrect:null,autoSave:null,credentialless:K,disablePictureInPicture:K,disableRemotePlayback:K,exportParts:ei,part:he,prefix:null,property:null,results:O,security:null,unselectable:null},
space:"html",transform:T0});var gT=On({attributes:{accentHeight:"accent-height",alignmentBaseline:"alignment-baseline",arabicForm:"arabic-form",baselineShift:"baseline-shift",capHeight:"cap-height",className:"class",clipPath:"cl\
ip-path",clipRule:"clip-rule",colorInterpolation:"color-interpolation",colorInterpolationFilters:"color-interpolation-filters",colorProfile:"color-profile",colorRendering:"color-rendering",crossOrigin:"\
crossorigin",dataType:"datatype",dominantBaseline:"dominant-baseline",enableBackground:"enable-background",fillOpacity:"fill-opacity",fillRule:"fill-rule",floodColor:"flood-color",floodOpacity:"flood-\
opacity",fontFamily:"font-family",fontSize:"font-size",fontSizeAdjust:"font-size-adjust",fontStretch:"font-stretch",fontStyle:"font-style",fontVariant:"font-variant",fontWeight:"font-weight",glyphName:"\
glyph-name",glyphOrientationHorizontal:"glyph-orientation-horizontal",glyphOrientationVertical:"glyph-orientation-vertical",hrefLang:"hreflang",horizAdvX:"horiz-adv-x",horizOriginX:"horiz-origin-x",horizOriginY:"\
horiz-origin-y",imageRendering:"image-rendering",letterSpacing:"letter-spacing",lightingColor:"lighting-color",markerEnd:"marker-end",markerMid:"marker-mid",markerStart:"marker-start",maskType:"mask-t\
ype",navDown:"nav-down",navDownLeft:"nav-down-left",navDownRight:"nav-down-right",navLeft:"nav-left",navNext:"nav-next",navPrev:"nav-prev",navRight:"nav-right",navUp:"nav-up",navUpLeft:"nav-up-left",navUpRight:"\
nav-up-right",onAbort:"onabort",onActivate:"onactivate",onAfterPrint:"onafterprint",onBeforePrint:"onbeforeprint",onBegin:"onbegin",onCancel:"oncancel",onCanPlay:"oncanplay",onCanPlayThrough:"oncanpla\
ythrough",onChange:"onchange",onClick:"onclick",onClose:"onclose",onCopy:"oncopy",onCueChange:"oncuechange",onCut:"oncut",onDblClick:"ondblclick",onDrag:"ondrag",onDragEnd:"ondragend",onDragEnter:"ond\
ragenter",onDragExit:"ondragexit",onDragLeave:"ondragleave",onDragOver:"ondragover",onDragStart:"ondragstart",onDrop:"ondrop",onDurationChange:"ondurationchange",onEmptied:"onemptied",onEnd:"onend",onEnded:"\
onended",onError:"onerror",onFocus:"onfocus",onFocusIn:"onfocusin",onFocusOut:"onfocusout",onHashChange:"onhashchange",onInput:"oninput",onInvalid:"oninvalid",onKeyDown:"onkeydown",onKeyPress:"onkeypr\
ess",onKeyUp:"onkeyup",onLoad:"onload",onLoadedData:"onloadeddata",onLoadedMetadata:"onloadedmetadata",onLoadStart:"onloadstart",onMessage:"onmessage",onMouseDown:"onmousedown",onMouseEnter:"onmouseen\
ter",onMouseLeave:"onmouseleave",onMouseMove:"onmousemove",onMouseOut:"onmouseout",onMouseOver:"onmouseover",onMouseUp:"onmouseup",onMouseWheel:"onmousewheel",onOffline:"onoffline",onOnline:"ononline",
onPageHide:"onpagehide",onPageShow:"onpageshow",onPaste:"onpaste",onPause:"onpause",onPlay:"onplay",onPlaying:"onplaying",onPopState:"onpopstate",onProgress:"onprogress",onRateChange:"onratechange",onRepeat:"\
onrepeat",onReset:"onreset",onResize:"onresize",onScroll:"onscroll",onSeeked:"onseeked",onSeeking:"onseeking",onSelect:"onselect",onShow:"onshow",onStalled:"onstalled",onStorage:"onstorage",onSubmit:"\
onsubmit",onSuspend:"onsuspend",onTimeUpdate:"ontimeupdate",onToggle:"ontoggle",onUnload:"onunload",onVolumeChange:"onvolumechange",onWaiting:"onwaiting",onZoom:"onzoom",overlinePosition:"overline-pos\
ition",overlineThickness:"overline-thickness",paintOrder:"paint-order",panose1:"panose-1",pointerEvents:"pointer-events",referrerPolicy:"referrerpolicy",renderingIntent:"rendering-intent",shapeRendering:"\
shape-rendering",stopColor:"stop-color",stopOpacity:"stop-opacity",strikethroughPosition:"strikethrough-position",strikethroughThickness:"strikethrough-thickness",strokeDashArray:"stroke-dasharray",strokeDashOffset:"\
stroke-dashoffset",strokeLineCap:"stroke-linecap",strokeLineJoin:"stroke-linejoin",strokeMiterLimit:"stroke-miterlimit",strokeOpacity:"stroke-opacity",strokeWidth:"stroke-width",tabIndex:"tabindex",textAnchor:"\
text-anchor",textDecoration:"text-decoration",textRendering:"text-rendering",transformOrigin:"transform-origin",typeOf:"typeof",underlinePosition:"underline-position",underlineThickness:"underline-thi\
ckness",unicodeBidi:"unicode-bidi",unicodeRange:"unicode-range",unitsPerEm:"units-per-em",vAlphabetic:"v-alphabetic",vHanging:"v-hanging",vIdeographic:"v-ideographic",vMathematical:"v-mathematical",vectorEffect:"\
vector-effect",vertAdvY:"vert-adv-y",vertOriginX:"vert-origin-x",vertOriginY:"vert-origin-y",wordSpacing:"word-spacing",writingMode:"writing-mode",xHeight:"x-height",playbackOrder:"playbackorder",timelineBegin:"\
timelinebegin"},properties:{about:en,accentHeight:O,accumulate:null,additive:null,alignmentBaseline:null,alphabetic:O,amplitude:O,arabicForm:null,ascent:O,attributeName:null,attributeType:null,azimuth:O,
bandwidth:null,baselineShift:null,baseFrequency:null,baseProfile:null,bbox:null,begin:null,bias:O,by:null,calcMode:null,capHeight:O,className:he,clip:null,clipPath:null,clipPathUnits:null,clipRule:null,
color:null,colorInterpolation:null,colorInterpolationFilters:null,colorProfile:null,colorRendering:null,content:null,contentScriptType:null,contentStyleType:null,crossOrigin:null,cursor:null,cx:null,cy:null,
d:null,dataType:null,defaultAction:null,descent:O,diffuseConstant:O,direction:null,display:null,dur:null,divisor:O,dominantBaseline:null,download:K,dx:null,dy:null,edgeMode:null,editable:null,elevation:O,
enableBackground:null,end:null,event:null,exponent:O,externalResourcesRequired:null,fill:null,fillOpacity:O,fillRule:null,filter:null,filterRes:null,filterUnits:null,floodColor:null,floodOpacity:null,
focusable:null,focusHighlight:null,fontFamily:null,fontSize:null,fontSizeAdjust:null,fontStretch:null,fontStyle:null,fontVariant:null,fontWeight:null,format:null,fr:null,from:null,fx:null,fy:null,g1:ei,
g2:ei,glyphName:ei,glyphOrientationHorizontal:null,glyphOrientationVertical:null,glyphRef:null,gradientTransform:null,gradientUnits:null,handler:null,hanging:O,hatchContentUnits:null,hatchUnits:null,height:null,
href:null,hrefLang:null,horizAdvX:O,horizOriginX:O,horizOriginY:O,id:null,ideographic:O,imageRendering:null,initialVisibility:null,in:null,in2:null,intercept:O,k:O,k1:O,k2:O,k3:O,k4:O,kernelMatrix:en,
kernelUnitLength:null,keyPoints:null,keySplines:null,keyTimes:null,kerning:null,lang:null,lengthAdjust:null,letterSpacing:null,lightingColor:null,limitingConeAngle:O,local:null,markerEnd:null,markerMid:null,
markerStart:null,markerHeight:null,markerUnits:null,markerWidth:null,mask:null,maskContentUnits:null,maskType:null,maskUnits:null,mathematical:null,max:null,media:null,mediaCharacterEncoding:null,mediaContentEncodings:null,
mediaSize:O,mediaTime:null,method:null,min:null,mode:null,name:null,navDown:null,navDownLeft:null,navDownRight:null,navLeft:null,navNext:null,navPrev:null,navRight:null,navUp:null,navUpLeft:null,navUpRight:null,
numOctaves:null,observer:null,offset:null,onAbort:null,onActivate:null,onAfterPrint:null,onBeforePrint:null,onBegin:null,onCancel:null,onCanPlay:null,onCanPlayThrough:null,onChange:null,onClick:null,onClose:null,
onCopy:null,onCueChange:null,onCut:null,onDblClick:null,onDrag:null,onDragEnd:null,onDragEnter:null,onDragExit:null,onDragLeave:null,onDragOver:null,onDragStart:null,onDrop:null,onDurationChange:null,
onEmptied:null,onEnd:null,onEnded:null,onError:null,onFocus:null,onFocusIn:null,onFocusOut:null,onHashChange:null,onInput:null,onInvalid:null,onKeyDown:null,onKeyPress:null,onKeyUp:null,onLoad:null,onLoadedData:null,
onLoadedMetadata:null,onLoadStart:null,onMessage:null,onMouseDown:null,onMouseEnter:null,onMouseLeave:null,onMouseMove:null,onMouseOut:null,onMouseOver:null,onMouseUp:null,onMouseWheel:null,onOffline:null,
onOnline:null,onPageHide:null,onPageShow:null,onPaste:null,onPause:null,onPlay:null,onPlaying:null,onPopState:null,onProgress:null,onRateChange:null,onRepeat:null,onReset:null,onResize:null,onScroll:null,
onSeeked:null,onSeeking:null,onSelect:null,onShow:null,onStalled:null,onStorage:null,onSubmit:null,onSuspend:null,onTimeUpdate:null,onToggle:null,onUnload:null,onVolumeChange:null,onWaiting:null,onZoom:null,
opacity:null,operator:null,order:null,orient:null,orientation:null,origin:null,overflow:null,overlay:null,overlinePosition:O,overlineThickness:O,paintOrder:null,panose1:null,path:null,pathLength:O,patternContentUnits:null,
patternTransform:null,patternUnits:null,phase:null,ping:he,pitch:null,playbackOrder:null,pointerEvents:null,points:null,pointsAtX:O,pointsAtY:O,pointsAtZ:O,preserveAlpha:null,preserveAspectRatio:null,
primitiveUnits:null,propagate:null,property:en,r:null,radius:null,referrerPolicy:null,refX:null,refY:null,rel:en,rev:en,renderingIntent:null,repeatCount:null,repeatDur:null,requiredExtensions:en,requiredFeatures:en,
requiredFonts:en,requiredFormats:en,resource:null,restart:null,result:null,rotate:null,rx:null,ry:null,scale:null,seed:null,shapeRendering:null,side:null,slope:null,snapshotTime:null,specularConstant:O,
specularExponent:O,spreadMethod:null,spacing:null,startOffset:null,stdDeviation:null,stemh:null,stemv:null,stitchTiles:null,stopColor:null,stopOpacity:null,strikethroughPosition:O,strikethroughThickness:O,
string:null,stroke:null,strokeDashArray:en,strokeDashOffset:null,strokeLineCap:null,strokeLineJoin:null,strokeMiterLimit:O,strokeOpacity:O,strokeWidth:null,style:null,surfaceScale:O,syncBehavior:null,
syncBehaviorDefault:null,syncMaster:null,syncTolerance:null,syncToleranceDefault:null,systemLanguage:en,tabIndex:O,tableValues:null,target:null,targetX:O,targetY:O,textAnchor:null,textDecoration:null,
textRendering:null,textLength:null,timelineBegin:null,title:null,transformBehavior:null,type:null,typeOf:en,to:null,transform:null,transformOrigin:null,u1:null,u2:null,underlinePosition:O,underlineThickness:O,
unicode:null,unicodeBidi:null,unicodeRange:null,unitsPerEm:O,values:null,vAlphabetic:O,vMathematical:O,vectorEffect:null,vHanging:O,vIdeographic:O,version:null,vertAdvY:O,vertOriginX:O,vertOriginY:O,viewBox:null,
viewTarget:null,visibility:null,width:null,widths:null,wordSpacing:null,writingMode:null,x:null,x1:null,x2:null,xChannelSelector:null,xHeight:O,y:null,y1:null,y2:null,yChannelSelector:null,z:null,zoomAndPan:null},
space:"svg",transform:M0});var sg=On({properties:{xLinkActuate:null,xLinkArcRole:null,xLinkHref:null,xLinkRole:null,xLinkShow:null,xLinkTitle:null,xLinkType:null},space:"xlink",transform(e,t){return"xlink:"+t.slice(5).toLowerCase()}});var lg=On({attributes:{xmlnsxlink:"xmlns:xlink"},properties:{xmlnsXLink:null,xmlns:null},space:"xmlns",transform:T0});var ug=On({properties:{xmlBase:null,xmlLang:null,xmlSpace:null},space:"xml",transform(e,t){return"xml:"+t.slice(3).toLowerCase()}});var cg={classId:"classID",dataType:"datatype",itemId:"itemID",strokeDashArray:"strokeDasharray",strokeDashOffset:"strokeDashoffset",strokeLineCap:"strokeLinecap",strokeLineJoin:"strokeLinejoin",strokeMiterLimit:"\
strokeMiterlimit",typeOf:"typeof",xLinkActuate:"xlinkActuate",xLinkArcRole:"xlinkArcrole",xLinkHref:"xlinkHref",xLinkRole:"xlinkRole",xLinkShow:"xlinkShow",xLinkTitle:"xlinkTitle",xLinkType:"xlinkType",
xmlnsXLink:"xmlnsXlink"};var sq=/[A-Z]/g,bT=/-[a-z]/g,lq=/^data[-\w.:]+$/i;function xg(e,t){let n=$u(t),r=t,i=ot;if(n in e.normal)return e.property[e.normal[n]];if(n.length>4&&n.slice(0,4)==="data"&&lq.test(t)){if(t.charAt(4)===
"-"){let a=t.slice(5).replace(bT,cq);r="data"+a.charAt(0).toUpperCase()+a.slice(1)}else{let a=t.slice(4);if(!bT.test(a)){let o=a.replace(sq,uq);o.charAt(0)!=="-"&&(o="-"+o),t="data"+o}}i=Qa}return new i(
r,t)}function uq(e){return"-"+e.toLowerCase()}function cq(e){return e.charAt(1).toUpperCase()}var yT=ig([og,hT,sg,lg,ug],"html"),C0=ig([og,gT,sg,lg,ug],"svg");function vT(e){return e.join(" ").trim()}var ST=/\/\*(?:[^*]|\*(?!\/))*\*\//g,xq=/\n/g,fq=/^\s*/,dq=/^(\*?[-#/*\\\w]+(\[[0-9a-z_-]+\])?)\s*/,mq=/^:\s*/,pq=/^((?:'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|url\((?:'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[^)]*)\)|[^};])+)/,
hq=/^[;\s]*/,gq=`
`,ET="/",wT="*",Ku="",bq="comment",yq="declaration";function MT(e,t){if(typeof e!="string")throw new TypeError("First argument must be a string");if(!e)return[];t=t||{};var n=1,r=1;function i(m){var b=m.
match(xq);b&&(n+=b.length);var v=m.lastIndexOf(gq);r=~v?m.length-v:r+m.length}function a(){var m={line:n,column:r};return function(b){return b.position=new o(m),u(),b}}function o(m){this.start=m,this.
end={line:n,column:r},this.source=t.source}o.prototype.content=e;function s(m){var b=new Error(t.source+":"+n+":"+r+": "+m);if(b.reason=m,b.filename=t.source,b.line=n,b.column=r,b.source=e,!t.silent)throw b}
function l(m){var b=m.exec(e);if(b){var v=b[0];return i(v),e=e.slice(v.length),b}}function u(){l(fq)}function c(m){for(var b;b=x();)m.push(b);return m}function x(){var m=a();if(!(ET!=e.charAt(0)||wT!=
e.charAt(1))){for(var b=2;Ku!=e.charAt(b)&&(wT!=e.charAt(b)||ET!=e.charAt(b+1));)++b;if(b+=2,Ku===e.charAt(b-1))return s("End of comment missing");var v=e.slice(2,b-2);return r+=2,i(v),e=e.slice(b),r+=
2,m({type:bq,comment:v})}}function f(){var m=a(),b=l(dq);if(b){if(x(),!l(mq))return s("property missing ':'");var v=l(pq),p=m({type:yq,property:b[0].replace(ST,Ku).trim(),value:v?v[0].replace(ST,Ku).trim():
Ku});return l(hq),p}}function d(){var m=[];c(m);for(var b;b=f();)m.push(b),c(m);return m}return u(),d()}function TT(e,t){let n=null;if(!e||typeof e!="string")return n;let r=MT(e),i=typeof t=="function";return r.forEach(a=>{if(a.type!=="declaration")return;let{property:o,value:s}=a;i?t(o,s,a):s&&(n=n??{},
n[o]=s)}),n}var k0=CT("end"),Hs=CT("start");function CT(e){return t;function t(n){let r=n&&n.position&&n.position[e]||{};if(typeof r.line=="number"&&r.line>0&&typeof r.column=="number"&&r.column>0)return{line:r.line,
column:r.column,offset:typeof r.offset=="number"&&r.offset>-1?r.offset:void 0}}}function fg(e){let t=Hs(e),n=k0(e);if(t&&n)return{start:t,end:n}}function Ji(e){return!e||typeof e!="object"?"":"position"in e||"type"in e?kT(e.position):"start"in e||"end"in e?kT(e):"line"in e||"column"in e?dg(e):""}function dg(e){return NT(e&&e.line)+":"+NT(e&&e.
column)}function kT(e){return dg(e&&e.start)+"-"+dg(e&&e.end)}function NT(e){return e&&typeof e=="number"?e:1}var ti=class extends Error{constructor(t,n,r){super(),typeof n=="string"&&(r=n,n=void 0);let i="",a={},o=!1;if(n&&("line"in n&&"column"in n?a={place:n}:"start"in n&&"end"in n?a={place:n}:"type"in n?a=
{ancestors:[n],place:n.position}:a={...n}),typeof t=="string"?i=t:!a.cause&&t&&(o=!0,i=t.message,a.cause=t),!a.ruleId&&!a.source&&typeof r=="string"){let l=r.indexOf(":");l===-1?a.ruleId=r:(a.source=r.
slice(0,l),a.ruleId=r.slice(l+1))}if(!a.place&&a.ancestors){let l=a.ancestors[a.ancestors.length-1];l&&(a.place=l.position)}let s=a.place&&"start"in a.place?a.place.start:a.place;this.ancestors=a.ancestors||
void 0,this.cause=a.cause||void 0,this.column=s?s.column:void 0,this.fatal=void 0,this.file="",this.message=i,this.line=s?s.line:void 0,this.name=Ji(a.place)||"1:1",this.place=a.place||void 0,this.reason=
this.message,this.ruleId=a.ruleId||void 0,this.source=a.source||void 0,this.stack=o&&a.cause&&typeof a.cause.stack=="string"?a.cause.stack:"",this.actual=void 0,this.expected=void 0,this.note=void 0,this.
url=void 0}};Object.defineProperties(ti.prototype,{file:{configurable:!0,enumerable:!0,value:"",writable:!0},name:{configurable:!0,enumerable:!0,value:"",writable:!0},reason:{configurable:!0,enumerable:!0,
value:"",writable:!0},message:{configurable:!0,enumerable:!0,value:"",writable:!0},stack:{configurable:!0,enumerable:!0,value:"",writable:!0},column:{configurable:!0,enumerable:!0,writable:!0},line:{configurable:!0,
enumerable:!0,writable:!0},ancestors:{configurable:!0,enumerable:!0,writable:!0},cause:{configurable:!0,enumerable:!0,writable:!0},fatal:{configurable:!0,enumerable:!0,writable:!0},place:{configurable:!0,
enumerable:!0,writable:!0},ruleId:{configurable:!0,enumerable:!0,writable:!0},source:{configurable:!0,enumerable:!0,writable:!0}});var mg={}.hasOwnProperty,vq=new Map,Sq=/[A-Z]/g,Eq=/-([a-z])/g,wq=new Set(["table","tbody","thead","tfoot","tr"]),Mq=new Set(["td","th"]),_T="https://github.com/syntax-tree/hast-util-to-jsx-runtime";function pg(e,t){
if(!t||t.Fragment===void 0)throw new TypeError("Expected `Fragment` in options");let n=t.filePath||void 0,r;if(t.development){if(typeof t.jsxDEV!="function")throw new TypeError("Expected `jsxDEV` in o\
ptions when `development: true`");r=Oq(n,t.jsxDEV)}else{if(typeof t.jsx!="function")throw new TypeError("Expected `jsx` in production options");if(typeof t.jsxs!="function")throw new TypeError("Expect\
ed `jsxs` in production options");r=Aq(n,t.jsx,t.jsxs)}let i={Fragment:t.Fragment,ancestors:[],components:t.components||{},create:r,elementAttributeNameCase:t.elementAttributeNameCase||"react",evaluater:t.
createEvaluater?t.createEvaluater():void 0,filePath:n,ignoreInvalidStyle:t.ignoreInvalidStyle||!1,passKeys:t.passKeys!==!1,passNode:t.passNode||!1,schema:t.space==="svg"?C0:yT,stylePropertyNameCase:t.
stylePropertyNameCase||"dom",tableCellAlignToStyle:t.tableCellAlignToStyle!==!1},a=RT(i,e,void 0);return a&&typeof a!="string"?a:i.create(e,i.Fragment,{children:a||void 0},void 0)}function RT(e,t,n){if(t.
type==="element")return Tq(e,t,n);if(t.type==="mdxFlowExpression"||t.type==="mdxTextExpression")return Cq(e,t);if(t.type==="mdxJsxFlowElement"||t.type==="mdxJsxTextElement")return Nq(e,t,n);if(t.type===
"mdxjsEsm")return kq(e,t);if(t.type==="root")return _q(e,t,n);if(t.type==="text")return Rq(e,t)}function Tq(e,t,n){let r=e.schema,i=r;t.tagName.toLowerCase()==="svg"&&r.space==="html"&&(i=C0,e.schema=
i),e.ancestors.push(t);let a=OT(e,t.tagName,!1),o=qq(e,t),s=gg(e,t);return wq.has(t.tagName)&&(s=s.filter(function(l){return typeof l=="string"?!rg(l):!0})),AT(e,o,a,t),hg(o,s),e.ancestors.pop(),e.schema=
r,e.create(t,a,o,n)}function Cq(e,t){if(t.data&&t.data.estree&&e.evaluater){let r=t.data.estree.body[0];return r.type,e.evaluater.evaluateExpression(r.expression)}Qu(e,t.position)}function kq(e,t){if(t.
data&&t.data.estree&&e.evaluater)return e.evaluater.evaluateProgram(t.data.estree);Qu(e,t.position)}function Nq(e,t,n){let r=e.schema,i=r;t.name==="svg"&&r.space==="html"&&(i=C0,e.schema=i),e.ancestors.
push(t);let a=t.name===null?e.Fragment:OT(e,t.name,!0),o=Lq(e,t),s=gg(e,t);return AT(e,o,a,t),hg(o,s),e.ancestors.pop(),e.schema=r,e.create(t,a,o,n)}function _q(e,t,n){let r={};return hg(r,gg(e,t)),e.
create(t,e.Fragment,r,n)}function Rq(e,t){return t.value}function AT(e,t,n,r){typeof n!="string"&&n!==e.Fragment&&e.passNode&&(t.node=r)}function hg(e,t){if(t.length>0){let n=t.length>1?t:t[0];n&&(e.children=
n)}}function Aq(e,t,n){return r;function r(i,a,o,s){let u=Array.isArray(o.children)?n:t;return s?u(a,o,s):u(a,o)}}function Oq(e,t){return n;function n(r,i,a,o){let s=Array.isArray(a.children),l=Hs(r);
return t(i,a,o,s,{columnNumber:l?l.column-1:void 0,fileName:e,lineNumber:l?l.line:void 0},void 0)}}function qq(e,t){let n={},r,i;for(i in t.properties)if(i!=="children"&&mg.call(t.properties,i)){let a=Dq(
e,i,t.properties[i]);if(a){let[o,s]=a;e.tableCellAlignToStyle&&o==="align"&&typeof s=="string"&&Mq.has(t.tagName)?r=s:n[o]=s}}if(r){let a=n.style||(n.style={});a[e.stylePropertyNameCase==="css"?"text-\
align":"textAlign"]=r}return n}function Lq(e,t){let n={};for(let r of t.attributes)if(r.type==="mdxJsxExpressionAttribute")if(r.data&&r.data.estree&&e.evaluater){let a=r.data.estree.body[0];a.type;let o=a.
expression;o.type;let s=o.properties[0];s.type,Object.assign(n,e.evaluater.evaluateExpression(s.argument))}else Qu(e,t.position);else{let{name:i}=r,a;if(r.value&&typeof r.value=="object")if(r.value.data&&
r.value.data.estree&&e.evaluater){let s=r.value.data.estree.body[0];s.type,a=e.evaluater.evaluateExpression(s.expression)}else Qu(e,t.position);else a=r.value===null?!0:r.value;n[i]=a}return n}function gg(e,t){
let n=[],r=-1,i=e.passKeys?new Map:vq;for(;++r<t.children.length;){let a=t.children[r],o;if(e.passKeys){let l=a.type==="element"?a.tagName:a.type==="mdxJsxFlowElement"||a.type==="mdxJsxTextElement"?a.
name:void 0;if(l){let u=i.get(l)||0;o=l+"-"+u,i.set(l,u+1)}}let s=RT(e,a,o);s!==void 0&&n.push(s)}return n}function Dq(e,t,n){if(n==null||typeof n=="number"&&Number.isNaN(n))return;let r=xg(e.schema,t);
return Array.isArray(n)&&(n=r.commaSeparated?dT(n):vT(n)),r.property==="style"?["style",typeof n=="object"?e.stylePropertyNameCase==="dom"?n:zq(n):Iq(e,String(n))]:[e.elementAttributeNameCase==="react"&&
r.space?cg[r.property]||r.property:r.attribute,n]}function Iq(e,t){let n={};try{TT(t,function(r,i){if(r&&i){let a=r;a.slice(0,2)!=="--"&&(a=a.toLowerCase(),e.stylePropertyNameCase==="dom"&&(a.slice(0,
4)==="-ms-"&&(a=a.slice(1)),a=a.replace(Eq,Bq))),n[a]=i}})}catch(r){if(e.ignoreInvalidStyle)return{};let i=r,a=new ti("Cannot parse `style` attribute",{ancestors:e.ancestors,cause:i,ruleId:"style",source:"\
hast-util-to-jsx-runtime"});throw a.file=e.filePath||void 0,a.url=_T+"#cannot-parse-style-attribute",a}return n}function OT(e,t,n){let r;if(!n)r={type:"Literal",value:t};else if(t.includes(".")){let i=t.
split("."),a=-1,o;for(;++a<i.length;){let s=E0(i[a])?{type:"Identifier",name:i[a]}:{type:"Literal",value:i[a]};o=o?{type:"MemberExpression",object:o,property:s,computed:!!(a&&s.type==="Literal"),optional:!1}:
s}r=o}else r=E0(t)&&!/^[a-z]/.test(t)?{type:"Identifier",name:t}:{type:"Literal",value:t};if(r.type==="Literal"){let i=r.value;return mg.call(e.components,i)?e.components[i]:i}if(e.evaluater)return e.
evaluater.evaluateExpression(r);Qu(e)}function Qu(e,t){let n=new ti("Cannot handle MDX estrees without `createEvaluater`",{ancestors:e.ancestors,place:t,ruleId:"mdx-estree",source:"hast-util-to-jsx-ru\
ntime"});throw n.file=e.filePath||void 0,n.url=_T+"#cannot-handle-mdx-estrees-without-createevaluater",n}function zq(e){let t={},n;for(n in e)mg.call(e,n)&&(t[Uq(n)]=e[n]);return t}function Uq(e){if(e.
slice(0,2)==="--")return e;let t=e.replace(Sq,Pq);return t.slice(0,3)==="ms-"&&(t="-"+t),t}function Pq(e){return"-"+e.toLowerCase()}function Bq(e,t){return t.toUpperCase()}var Zu={action:["form"],cite:["blockquote","del","ins","q"],data:["object"],formAction:["button","input"],href:["a","area","base","link"],icon:["menuitem"],itemId:null,manifest:["html"],ping:["a","are\
a"],poster:["video"],src:["audio","embed","iframe","img","input","script","source","track","video"]};var $s=A(P(),1),ik=A(V(),1);var Hq={};function ni(e,t){let n=t||Hq,r=typeof n.includeImageAlt=="boolean"?n.includeImageAlt:!0,i=typeof n.includeHtml=="boolean"?n.includeHtml:!0;return LT(e,r,i)}function LT(e,t,n){if(Gq(e)){if("v\
alue"in e)return e.type==="html"&&!n?"":e.value;if(t&&"alt"in e&&e.alt)return e.alt;if("children"in e)return qT(e.children,t,n)}return Array.isArray(e)?qT(e,t,n):""}function qT(e,t,n){let r=[],i=-1;for(;++i<
e.length;)r[i]=LT(e[i],t,n);return r.join("")}function Gq(e){return!!(e&&typeof e=="object")}var DT=document.createElement("i");function Gs(e){let t="&"+e+";";DT.innerHTML=t;let n=DT.textContent;return n.charCodeAt(n.length-1)===59&&e!=="semi"||n===t?!1:n}function st(e,t,n,r){let i=e.length,a=0,o;if(t<0?t=-t>i?0:i+t:t=t>i?i:t,n=n>0?n:0,r.length<1e4)o=Array.from(r),o.unshift(t,n),e.splice(...o);else for(n&&e.splice(t,n);a<r.length;)o=r.slice(a,a+1e4),o.
unshift(t,0),e.splice(...o),a+=1e4,t+=1e4}function Ut(e,t){return e.length>0?(st(e,e.length,0,t),e):t}var IT={}.hasOwnProperty;function N0(e){let t={},n=-1;for(;++n<e.length;)Fq(t,e[n]);return t}function Fq(e,t){let n;for(n in t){let i=(IT.call(e,n)?e[n]:void 0)||(e[n]={}),a=t[n],o;if(a)for(o in a){IT.
call(i,o)||(i[o]=[]);let s=a[o];jq(i[o],Array.isArray(s)?s:s?[s]:[])}}}function jq(e,t){let n=-1,r=[];for(;++n<t.length;)(t[n].add==="after"?e:r).push(t[n]);st(e,0,0,r)}function _0(e,t){let n=Number.parseInt(e,t);return n<9||n===11||n>13&&n<32||n>126&&n<160||n>55295&&n<57344||n>64975&&n<65008||(n&65535)===65535||(n&65535)===65534||n>1114111?"\uFFFD":String.fromCodePoint(
n)}function Nt(e){return e.replace(/[\t\n\r ]+/g," ").replace(/^ | $/g,"").toLowerCase().toUpperCase()}var Fe=ea(/[A-Za-z]/),ze=ea(/[\dA-Za-z]/),zT=ea(/[#-'*+\--9=?A-Z^-~]/);function Za(e){return e!==null&&(e<32||e===127)}var Ju=ea(/\d/),UT=ea(/[\dA-Fa-f]/),R0=ea(/[!-/:-@[-`{-~]/);function z(e){return e!==
null&&e<-2}function ie(e){return e!==null&&(e<0||e===32)}function G(e){return e===-2||e===-1||e===32}var Wi=ea(/\p{P}|\p{S}/u),wr=ea(/\s/);function ea(e){return t;function t(n){return n!==null&&n>-1&&
e.test(String.fromCharCode(n))}}function qn(e){let t=[],n=-1,r=0,i=0;for(;++n<e.length;){let a=e.charCodeAt(n),o="";if(a===37&&ze(e.charCodeAt(n+1))&&ze(e.charCodeAt(n+2)))i=2;else if(a<128)/[!#$&-;=?-Z_a-z~]/.test(String.fromCharCode(
a))||(o=String.fromCharCode(a));else if(a>55295&&a<57344){let s=e.charCodeAt(n+1);a<56320&&s>56319&&s<57344?(o=String.fromCharCode(a,s),i=1):o="\uFFFD"}else o=String.fromCharCode(a);o&&(t.push(e.slice(
r,n),encodeURIComponent(o)),r=n+i+1,o=""),i&&(n+=i,i=0)}return t.join("")+e.slice(r)}function F(e,t,n,r){let i=r?r-1:1/0,a=0;return o;function o(l){return G(l)?(e.enter(n),s(l)):t(l)}function s(l){return G(l)&&a++<i?(e.consume(l),s):(e.exit(n),t(l))}}function bg(e,t,n,r,i,a){let o=0;return s;
function s(c){return a>0&&G(c)?(e.enter(r),l(c)):u(c)}function l(c){return G(c)&&o<a?(e.consume(c),o++,l):(e.exit(r),u(c))}function u(c){return o>=i?t(c):n(c)}}var PT={tokenize:Vq};function Vq(e){let t=e.attempt(this.parser.constructs.contentInitial,r,i),n;return t;function r(s){if(s===null){e.consume(s);return}return e.enter("lineEnding"),e.consume(s),e.exit(
"lineEnding"),F(e,t,"linePrefix")}function i(s){return e.enter("paragraph"),a(s)}function a(s){let l=e.enter("chunkText",{contentType:"text",previous:n});return n&&(n.next=l),n=l,o(s)}function o(s){if(s===
null){e.exit("chunkText"),e.exit("paragraph"),e.consume(s);return}return z(s)?(e.consume(s),e.exit("chunkText"),a):(e.consume(s),o)}}var ri=class{constructor(){this.index=new Map,this.map=[]}add(t,n,r){BT(this,t,n,r,!1)}addBefore(t,n,r){BT(this,t,n,r,!0)}consume(t){if(this.map.sort(function(a,o){return a[0]-o[0]}),this.map.length===
0)return;let n=this.map.length,r=[];for(;n>0;)n-=1,r.push(t.slice(this.map[n][0]+this.map[n][1]),this.map[n][2]),t.length=this.map[n][0];r.push(t.slice()),t.length=0;let i=r.pop();for(;i;){for(let a of i)
t.push(a);i=r.pop()}this.map.length=0,this.index.clear()}};function BT(e,t,n,r,i){if(n===0&&r.length===0)return;let a=e.index.get(t);if(a){a[1]+=n,i?(r.push(...a[2]),a[2]=r):a[2].push(...r);return}let o=[
t,n,r];e.map.push(o),e.index.set(t,o)}var GT={tokenize:Yq},HT={tokenize:$q};function Yq(e){let t=this,n=[],r=0,i,a,o;return s;function s(g){if(r<n.length){let y=n[r];return t.containerState=y[1],e.attempt(y[0].continuation,l,u)(g)}return u(
g)}function l(g){if(r++,t.containerState._closeFlow){t.containerState._closeFlow=void 0,i&&h();let y=t.events.length,C=y,M;for(;C--;)if(t.events[C][0]==="exit"&&t.events[C][1].type==="chunkFlow"){M=t.
events[C][1].end;break}p(r);let N=y;for(;N<t.events.length;)t.events[N][1].end={...M},N++;let R=new ri;return R.add(C+1,0,t.events.slice(y)),R.add(y,N-y,[]),R.consume(t.events),u(g)}return s(g)}function u(g){
if(r===n.length){if(!i)return f(g);if(i.currentConstruct&&i.currentConstruct.concrete)return m(g);t.interrupt=!!(i.currentConstruct&&!i._gfmTableDynamicInterruptHack)}return t.containerState={},e.check(
HT,c,x)(g)}function c(g){return i&&h(),p(r),f(g)}function x(g){return t.parser.lazy[t.now().line]=r!==n.length,o=t.now().offset,m(g)}function f(g){return t.containerState={},e.attempt(HT,d,m)(g)}function d(g){
return r++,n.push([t.currentConstruct,t.containerState]),f(g)}function m(g){if(g===null){i&&h(),p(0),e.consume(g);return}return i=i||t.parser.flow(t.now()),e.enter("chunkFlow",{_tokenizer:i,contentType:"\
flow",previous:a}),b(g)}function b(g){if(g===null){v(e.exit("chunkFlow"),!0),p(0),e.consume(g);return}return z(g)?(e.consume(g),v(e.exit("chunkFlow")),r=0,t.interrupt=void 0,s):(e.consume(g),b)}function v(g,y){
let C=t.sliceStream(g);if(y&&C.push(null),g.previous=a,a&&(a.next=g),a=g,i.defineSkip(g.start),i.write(C),t.parser.lazy[g.start.line]){let M=i.events.length;for(;M--;)if(i.events[M][1].start.offset<o&&
(!i.events[M][1].end||i.events[M][1].end.offset>o))return;let N=t.events.length,R=N,D,w;for(;R--;)if(t.events[R][0]==="exit"&&t.events[R][1].type==="chunkFlow"){if(D){w=t.events[R][1].end;break}D=!0}for(p(
r),M=N;M<t.events.length;)t.events[M][1].end={...w},M++;let B=new ri;B.add(R+1,0,t.events.slice(N)),B.add(N,M-N,[]),B.consume(t.events)}}function p(g){let y=n.length;for(;y-- >g;){let C=n[y];t.containerState=
C[1],C[0].exit.call(t,e)}n.length=g}function h(){i.write([null]),a=void 0,i=void 0,t.containerState._closeFlow=void 0}}function $q(e,t,n){return F(e,e.attempt(this.parser.constructs.document,t,n),"lin\
ePrefix",this.parser.constructs.disable.null.includes("codeIndented")?void 0:4)}function Ln(e){if(e===null||ie(e)||wr(e))return 1;if(Wi(e))return 2}function ta(e,t,n){let r=[],i=-1;for(;++i<e.length;){let a=e[i].resolveAll;a&&!r.includes(a)&&(t=a(t,n),r.push(a))}return t}var Wu={name:"attention",resolveAll:Xq,tokenize:Kq};function Xq(e,t){let n=-1,r;for(;++n<e.length;)if(e[n][0]==="enter"&&e[n][1].type==="attentionSequence"&&e[n][1]._close){let i=n;for(;i--;)if(e[i][0]===
"exit"&&e[i][1].type==="attentionSequence"&&e[i][1]._open&&t.sliceSerialize(e[i][1]).charCodeAt(0)===t.sliceSerialize(e[n][1]).charCodeAt(0)){if((e[i][1]._close||e[n][1]._open)&&(e[n][1].end.offset-e[n][1].
start.offset)%3&&!((e[i][1].end.offset-e[i][1].start.offset+e[n][1].end.offset-e[n][1].start.offset)%3))continue;let a=e[i][1].end.offset-e[i][1].start.offset>1&&e[n][1].end.offset-e[n][1].start.offset>
1?2:1,o={...e[i][1].end},s={...e[n][1].start};FT(o,-a),FT(s,a);let l={type:a>1?"strongSequence":"emphasisSequence",start:o,end:{...e[i][1].end}},u={type:a>1?"strongSequence":"emphasisSequence",start:{
...e[n][1].start},end:s},c={type:a>1?"strongText":"emphasisText",start:{...e[i][1].end},end:{...e[n][1].start}},x={type:a>1?"strong":"emphasis",start:{...l.start},end:{...u.end}};e[i][1].end={...l.start},
e[n][1].start={...u.end},r=[],e[i][1].end.offset-e[i][1].start.offset&&(r=Ut(r,[["enter",e[i][1],t],["exit",e[i][1],t]])),r=Ut(r,[["enter",x,t],["enter",l,t],["exit",l,t],["enter",c,t]]),r=Ut(r,ta(t.parser.
constructs.insideSpan.null,e.slice(i+1,n),t)),r=Ut(r,[["exit",c,t],["enter",u,t],["exit",u,t],["exit",x,t]]);let f=0;e[n][1].end.offset-e[n][1].start.offset&&(f=2,r=Ut(r,[["enter",e[n][1],t],["exit",e[n][1],
t]])),st(e,i-1,n-i+3,r),n=i+r.length-f-2;break}}for(n=-1;++n<e.length;)e[n][1].type==="attentionSequence"&&(e[n][1].type="data");return e}function Kq(e,t){let n=this.parser.constructs.attentionMarkers.
null,r=this.previous,i=Ln(r),a;return o;function o(l){return a=l,e.enter("attentionSequence"),s(l)}function s(l){if(l===a)return e.consume(l),s;let u=e.exit("attentionSequence"),c=Ln(l),x=!c||c===2&&i||
n.includes(l)&&l!==42&&l!==95,f=!i||i===2&&c||n.includes(r)&&r!==42&&r!==95;return u._open=!!(a===42?x:x&&(i||!f)),u._close=!!(a===42?f:f&&(c||!x)),t(l)}}function FT(e,t){e.column+=t,e.offset+=t,e._bufferIndex+=
t}var yg={name:"autolink",tokenize:Qq};function Qq(e,t,n){let r=0;return i;function i(d){return e.enter("autolink"),e.enter("autolinkMarker"),e.consume(d),e.exit("autolinkMarker"),e.enter("autolinkProto\
col"),a}function a(d){return Fe(d)?(e.consume(d),o):d===64?n(d):u(d)}function o(d){return d===43||d===45||d===46||ze(d)?(r=1,s(d)):u(d)}function s(d){return d===58?(e.consume(d),r=0,l):(d===43||d===45||
d===46||ze(d))&&r++<32?(e.consume(d),s):(r=0,u(d))}function l(d){return d===62?(e.exit("autolinkProtocol"),e.enter("autolinkMarker"),e.consume(d),e.exit("autolinkMarker"),e.exit("autolink"),t):d===null||
d===32||d===60||Za(d)?n(d):(e.consume(d),l)}function u(d){return d===64?(e.consume(d),c):zT(d)?(e.consume(d),u):n(d)}function c(d){return ze(d)?x(d):n(d)}function x(d){return d===46?(e.consume(d),r=0,
c):d===62?(e.exit("autolinkProtocol").type="autolinkEmail",e.enter("autolinkMarker"),e.consume(d),e.exit("autolinkMarker"),e.exit("autolink"),t):f(d)}function f(d){if((d===45||ze(d))&&r++<63){let m=d===
45?f:x;return e.consume(d),m}return n(d)}}var Mr={partial:!0,tokenize:Zq};function Zq(e,t,n){return r;function r(a){return G(a)?F(e,i,"linePrefix")(a):i(a)}function i(a){return a===null||z(a)?t(a):n(a)}}var A0={continuation:{tokenize:Wq},exit:eL,name:"blockQuote",tokenize:Jq};function Jq(e,t,n){let r=this;return i;function i(o){if(o===62){let s=r.containerState;return s.open||(e.enter("blockQuote",{_container:!0}),
s.open=!0),e.enter("blockQuotePrefix"),e.enter("blockQuoteMarker"),e.consume(o),e.exit("blockQuoteMarker"),a}return n(o)}function a(o){return G(o)?(e.enter("blockQuotePrefixWhitespace"),e.consume(o),e.
exit("blockQuotePrefixWhitespace"),e.exit("blockQuotePrefix"),t):(e.exit("blockQuotePrefix"),t(o))}}function Wq(e,t,n){let r=this;return i;function i(o){return G(o)?F(e,a,"linePrefix",r.parser.constructs.
disable.null.includes("codeIndented")?void 0:4)(o):a(o)}function a(o){return e.attempt(A0,t,n)(o)}}function eL(e){e.exit("blockQuote")}var O0={name:"characterEscape",tokenize:tL};function tL(e,t,n){return r;function r(a){return e.enter("characterEscape"),e.enter("escapeMarker"),e.consume(a),e.exit("escapeMarker"),i}function i(a){return R0(
a)?(e.enter("characterEscapeValue"),e.consume(a),e.exit("characterEscapeValue"),e.exit("characterEscape"),t):n(a)}}var q0={name:"characterReference",tokenize:nL};function nL(e,t,n){let r=this,i=0,a,o;return s;function s(x){return e.enter("characterReference"),e.enter("characterReferenceMarker"),e.consume(x),e.exit(
"characterReferenceMarker"),l}function l(x){return x===35?(e.enter("characterReferenceMarkerNumeric"),e.consume(x),e.exit("characterReferenceMarkerNumeric"),u):(e.enter("characterReferenceValue"),a=31,
o=ze,c(x))}function u(x){return x===88||x===120?(e.enter("characterReferenceMarkerHexadecimal"),e.consume(x),e.exit("characterReferenceMarkerHexadecimal"),e.enter("characterReferenceValue"),a=6,o=UT,c):
(e.enter("characterReferenceValue"),a=7,o=Ju,c(x))}function c(x){if(x===59&&i){let f=e.exit("characterReferenceValue");return o===ze&&!Gs(r.sliceSerialize(f))?n(x):(e.enter("characterReferenceMarker"),
e.consume(x),e.exit("characterReferenceMarker"),e.exit("characterReference"),t)}return o(x)&&i++<a?(e.consume(x),c):n(x)}}var ec={partial:!0,tokenize:rL};function rL(e,t,n){let r=this;return i;function i(o){return o===null?n(o):(e.enter("lineEnding"),e.consume(o),e.exit("lineEnding"),a)}function a(o){return r.parser.lazy[r.
now().line]?n(o):t(o)}}var L0={concrete:!0,name:"codeFenced",tokenize:iL};function iL(e,t,n){let r=this,i={partial:!0,tokenize:C},a=0,o=0,s;return l;function l(M){return u(M)}function u(M){let N=r.events[r.events.length-1];
return a=N&&N[1].type==="linePrefix"?N[2].sliceSerialize(N[1],!0).length:0,s=M,e.enter("codeFenced"),e.enter("codeFencedFence"),e.enter("codeFencedFenceSequence"),c(M)}function c(M){return M===s?(o++,
e.consume(M),c):o<3?n(M):(e.exit("codeFencedFenceSequence"),G(M)?F(e,x,"whitespace")(M):x(M))}function x(M){return M===null||z(M)?(e.exit("codeFencedFence"),r.interrupt?t(M):e.check(ec,b,y)(M)):(e.enter(
"codeFencedFenceInfo"),e.enter("chunkString",{contentType:"string"}),f(M))}function f(M){return M===null||z(M)?(e.exit("chunkString"),e.exit("codeFencedFenceInfo"),x(M)):G(M)?(e.exit("chunkString"),e.
exit("codeFencedFenceInfo"),F(e,d,"whitespace")(M)):M===96&&M===s?n(M):(e.consume(M),f)}function d(M){return M===null||z(M)?x(M):(e.enter("codeFencedFenceMeta"),e.enter("chunkString",{contentType:"str\
ing"}),m(M))}function m(M){return M===null||z(M)?(e.exit("chunkString"),e.exit("codeFencedFenceMeta"),x(M)):M===96&&M===s?n(M):(e.consume(M),m)}function b(M){return e.attempt(i,y,v)(M)}function v(M){return e.
enter("lineEnding"),e.consume(M),e.exit("lineEnding"),p}function p(M){return a>0&&G(M)?F(e,h,"linePrefix",a+1)(M):h(M)}function h(M){return M===null||z(M)?e.check(ec,b,y)(M):(e.enter("codeFlowValue"),
g(M))}function g(M){return M===null||z(M)?(e.exit("codeFlowValue"),h(M)):(e.consume(M),g)}function y(M){return e.exit("codeFenced"),t(M)}function C(M,N,R){let D=0;return w;function w(U){return M.enter(
"lineEnding"),M.consume(U),M.exit("lineEnding"),B}function B(U){return M.enter("codeFencedFence"),G(U)?F(M,J,"linePrefix",r.parser.constructs.disable.null.includes("codeIndented")?void 0:4)(U):J(U)}function J(U){
return U===s?(M.enter("codeFencedFenceSequence"),q(U)):R(U)}function q(U){return U===s?(D++,M.consume(U),q):D>=o?(M.exit("codeFencedFenceSequence"),G(U)?F(M,I,"whitespace")(U):I(U)):R(U)}function I(U){
return U===null||z(U)?(M.exit("codeFencedFence"),N(U)):R(U)}}}var tc={name:"codeIndented",tokenize:oL},aL={partial:!0,tokenize:sL};function oL(e,t,n){return r;function r(s){return e.enter("codeIndented"),bg(e,i,n,"linePrefix",4,4)(s)}function i(s){return s===null?
o(s):z(s)?e.attempt(aL,i,o)(s):(e.enter("codeFlowValue"),a(s))}function a(s){return s===null||z(s)?(e.exit("codeFlowValue"),i(s)):(e.consume(s),a)}function o(s){return e.exit("codeIndented"),t(s)}}function sL(e,t,n){
let r=this;return i;function i(o){return r.parser.lazy[r.now().line]?n(o):z(o)?(e.enter("lineEnding"),e.consume(o),e.exit("lineEnding"),i):bg(e,t,a,"linePrefix",4,4)(o)}function a(o){return z(o)?i(o):
n(o)}}var vg={name:"codeText",previous:uL,resolve:lL,tokenize:cL};function lL(e){let t=e.length-4,n=3,r,i;if((e[n][1].type==="lineEnding"||e[n][1].type==="space")&&(e[t][1].type==="lineEnding"||e[t][1].type===
"space")){for(r=n;++r<t;)if(e[r][1].type==="codeTextData"){e[n][1].type="codeTextPadding",e[t][1].type="codeTextPadding",n+=2,t-=2;break}}for(r=n-1,t++;++r<=t;)i===void 0?r!==t&&e[r][1].type!=="lineEn\
ding"&&(i=r):(r===t||e[r][1].type==="lineEnding")&&(e[i][1].type="codeTextData",r!==i+2&&(e[i][1].end=e[r-1][1].end,e.splice(i+2,r-i-2),t-=r-i-2,r=i+2),i=void 0);return e}function uL(e){return e!==96||
this.events[this.events.length-1][1].type==="characterEscape"}function cL(e,t,n){let r=this,i=0,a,o;return s;function s(f){return e.enter("codeText"),e.enter("codeTextSequence"),l(f)}function l(f){return f===
96?(e.consume(f),i++,l):(e.exit("codeTextSequence"),u(f))}function u(f){return f===null?n(f):f===32?(e.enter("space"),e.consume(f),e.exit("space"),u):f===96?(o=e.enter("codeTextSequence"),a=0,x(f)):z(
f)?(e.enter("lineEnding"),e.consume(f),e.exit("lineEnding"),u):(e.enter("codeTextData"),c(f))}function c(f){return f===null||f===32||f===96||z(f)?(e.exit("codeTextData"),u(f)):(e.consume(f),c)}function x(f){
return f===96?(e.consume(f),a++,x):a===i?(e.exit("codeTextSequence"),e.exit("codeText"),t(f)):(o.type="codeTextData",c(f))}}var D0=class{constructor(t){this.left=t?[...t]:[],this.right=[]}get(t){if(t<0||t>=this.left.length+this.right.length)throw new RangeError("Cannot access index `"+t+"` in a splice buffer of size `"+(this.
left.length+this.right.length)+"`");return t<this.left.length?this.left[t]:this.right[this.right.length-t+this.left.length-1]}get length(){return this.left.length+this.right.length}shift(){return this.
setCursor(0),this.right.pop()}slice(t,n){let r=n??Number.POSITIVE_INFINITY;return r<this.left.length?this.left.slice(t,r):t>this.left.length?this.right.slice(this.right.length-r+this.left.length,this.
right.length-t+this.left.length).reverse():this.left.slice(t).concat(this.right.slice(this.right.length-r+this.left.length).reverse())}splice(t,n,r){let i=n||0;this.setCursor(Math.trunc(t));let a=this.
right.splice(this.right.length-i,Number.POSITIVE_INFINITY);return r&&nc(this.left,r),a.reverse()}pop(){return this.setCursor(Number.POSITIVE_INFINITY),this.left.pop()}push(t){this.setCursor(Number.POSITIVE_INFINITY),
this.left.push(t)}pushMany(t){this.setCursor(Number.POSITIVE_INFINITY),nc(this.left,t)}unshift(t){this.setCursor(0),this.right.push(t)}unshiftMany(t){this.setCursor(0),nc(this.right,t.reverse())}setCursor(t){
if(!(t===this.left.length||t>this.left.length&&this.right.length===0||t<0&&this.left.length===0))if(t<this.left.length){let n=this.left.splice(t,Number.POSITIVE_INFINITY);nc(this.right,n.reverse())}else{
let n=this.right.splice(this.left.length+this.right.length-t,Number.POSITIVE_INFINITY);nc(this.left,n.reverse())}}};function nc(e,t){let n=0;if(t.length<1e4)e.push(...t);else for(;n<t.length;)e.push(...t.
slice(n,n+1e4)),n+=1e4}function I0(e){let t={},n=-1,r,i,a,o,s,l,u,c=new D0(e);for(;++n<c.length;){for(;n in t;)n=t[n];if(r=c.get(n),n&&r[1].type==="chunkFlow"&&c.get(n-1)[1].type==="listItemPrefix"&&(l=r[1]._tokenizer.events,
a=0,a<l.length&&l[a][1].type==="lineEndingBlank"&&(a+=2),a<l.length&&l[a][1].type==="content"))for(;++a<l.length&&l[a][1].type!=="content";)l[a][1].type==="chunkText"&&(l[a][1]._isInFirstContentOfListItem=
!0,a++);if(r[0]==="enter")r[1].contentType&&(Object.assign(t,xL(c,n)),n=t[n],u=!0);else if(r[1]._container){for(a=n,i=void 0;a--;)if(o=c.get(a),o[1].type==="lineEnding"||o[1].type==="lineEndingBlank")
o[0]==="enter"&&(i&&(c.get(i)[1].type="lineEndingBlank"),o[1].type="lineEnding",i=a);else if(!(o[1].type==="linePrefix"||o[1].type==="listItemIndent"))break;i&&(r[1].end={...c.get(i)[1].start},s=c.slice(
i,n),s.unshift(r),c.splice(i,n-i+1,s))}}return st(e,0,Number.POSITIVE_INFINITY,c.slice(0)),!u}function xL(e,t){let n=e.get(t)[1],r=e.get(t)[2],i=t-1,a=[],o=n._tokenizer;o||(o=r.parser[n.contentType](n.
start),n._contentTypeTextTrailing&&(o._contentTypeTextTrailing=!0));let s=o.events,l=[],u={},c,x,f=-1,d=n,m=0,b=0,v=[b];for(;d;){for(;e.get(++i)[1]!==d;);a.push(i),d._tokenizer||(c=r.sliceStream(d),d.
next||c.push(null),x&&o.defineSkip(d.start),d._isInFirstContentOfListItem&&(o._gfmTasklistFirstContentOfListItem=!0),o.write(c),d._isInFirstContentOfListItem&&(o._gfmTasklistFirstContentOfListItem=void 0)),
x=d,d=d.next}for(d=n;++f<s.length;)s[f][0]==="exit"&&s[f-1][0]==="enter"&&s[f][1].type===s[f-1][1].type&&s[f][1].start.line!==s[f][1].end.line&&(b=f+1,v.push(b),d._tokenizer=void 0,d.previous=void 0,d=
d.next);for(o.events=[],d?(d._tokenizer=void 0,d.previous=void 0):v.pop(),f=v.length;f--;){let p=s.slice(v[f],v[f+1]),h=a.pop();l.push([h,h+p.length-1]),e.splice(h,2,p)}for(l.reverse(),f=-1;++f<l.length;)
u[m+l[f][0]]=m+l[f][1],m+=l[f][1]-l[f][0]-1;return u}var Sg={resolve:dL,tokenize:mL},fL={partial:!0,tokenize:pL};function dL(e){return I0(e),e}function mL(e,t){let n;return r;function r(s){return e.enter("content"),n=e.enter("chunkContent",{contentType:"\
content"}),i(s)}function i(s){return s===null?a(s):z(s)?e.check(fL,o,a)(s):(e.consume(s),i)}function a(s){return e.exit("chunkContent"),e.exit("content"),t(s)}function o(s){return e.consume(s),e.exit(
"chunkContent"),n.next=e.enter("chunkContent",{contentType:"content",previous:n}),n=n.next,i}}function pL(e,t,n){let r=this;return i;function i(o){return e.exit("chunkContent"),e.enter("lineEnding"),e.
consume(o),e.exit("lineEnding"),F(e,a,"linePrefix")}function a(o){if(o===null||z(o))return n(o);let s=r.events[r.events.length-1];return!r.parser.constructs.disable.null.includes("codeIndented")&&s&&s[1].
type==="linePrefix"&&s[2].sliceSerialize(s[1],!0).length>=4?t(o):e.interrupt(r.parser.constructs.flow,n,t)(o)}}function z0(e,t,n,r,i,a,o,s,l){let u=l||Number.POSITIVE_INFINITY,c=0;return x;function x(p){return p===60?(e.enter(r),e.enter(i),e.enter(a),e.consume(p),e.exit(a),f):p===null||p===32||p===41||Za(p)?n(
p):(e.enter(r),e.enter(o),e.enter(s),e.enter("chunkString",{contentType:"string"}),b(p))}function f(p){return p===62?(e.enter(a),e.consume(p),e.exit(a),e.exit(i),e.exit(r),t):(e.enter(s),e.enter("chun\
kString",{contentType:"string"}),d(p))}function d(p){return p===62?(e.exit("chunkString"),e.exit(s),f(p)):p===null||p===60||z(p)?n(p):(e.consume(p),p===92?m:d)}function m(p){return p===60||p===62||p===
92?(e.consume(p),d):d(p)}function b(p){return!c&&(p===null||p===41||ie(p))?(e.exit("chunkString"),e.exit(s),e.exit(o),e.exit(r),t(p)):c<u&&p===40?(e.consume(p),c++,b):p===41?(e.consume(p),c--,b):p===null||
p===32||p===40||Za(p)?n(p):(e.consume(p),p===92?v:b)}function v(p){return p===40||p===41||p===92?(e.consume(p),b):b(p)}}function U0(e,t,n,r,i,a){let o=this,s=0,l;return u;function u(d){return e.enter(r),e.enter(i),e.consume(d),e.exit(i),e.enter(a),c}function c(d){return s>999||d===null||d===91||d===93&&!l||d===94&&!s&&
"_hiddenFootnoteSupport"in o.parser.constructs?n(d):d===93?(e.exit(a),e.enter(i),e.consume(d),e.exit(i),e.exit(r),t):z(d)?(e.enter("lineEnding"),e.consume(d),e.exit("lineEnding"),c):(e.enter("chunkStr\
ing",{contentType:"string"}),x(d))}function x(d){return d===null||d===91||d===93||z(d)||s++>999?(e.exit("chunkString"),c(d)):(e.consume(d),l||(l=!G(d)),d===92?f:x)}function f(d){return d===91||d===92||
d===93?(e.consume(d),s++,x):x(d)}}function P0(e,t,n,r,i,a){let o;return s;function s(f){return f===34||f===39||f===40?(e.enter(r),e.enter(i),e.consume(f),e.exit(i),o=f===40?41:f,l):n(f)}function l(f){return f===o?(e.enter(i),e.consume(
f),e.exit(i),e.exit(r),t):(e.enter(a),u(f))}function u(f){return f===o?(e.exit(a),l(o)):f===null?n(f):z(f)?(e.enter("lineEnding"),e.consume(f),e.exit("lineEnding"),F(e,u,"linePrefix")):(e.enter("chunk\
String",{contentType:"string"}),c(f))}function c(f){return f===o||f===null||z(f)?(e.exit("chunkString"),u(f)):(e.consume(f),f===92?x:c)}function x(f){return f===o||f===92?(e.consume(f),c):c(f)}}function Ja(e,t){let n;return r;function r(i){return z(i)?(e.enter("lineEnding"),e.consume(i),e.exit("lineEnding"),n=!0,r):G(i)?F(e,r,n?"linePrefix":"lineSuffix")(i):t(i)}}var Eg={name:"definition",tokenize:gL},hL={partial:!0,tokenize:bL};function gL(e,t,n){let r=this,i;return a;function a(d){return e.enter("definition"),o(d)}function o(d){return U0.call(r,e,s,n,"defini\
tionLabel","definitionLabelMarker","definitionLabelString")(d)}function s(d){return i=Nt(r.sliceSerialize(r.events[r.events.length-1][1]).slice(1,-1)),d===58?(e.enter("definitionMarker"),e.consume(d),
e.exit("definitionMarker"),l):n(d)}function l(d){return ie(d)?Ja(e,u)(d):u(d)}function u(d){return z0(e,c,n,"definitionDestination","definitionDestinationLiteral","definitionDestinationLiteralMarker",
"definitionDestinationRaw","definitionDestinationString")(d)}function c(d){return e.attempt(hL,x,x)(d)}function x(d){return G(d)?F(e,f,"whitespace")(d):f(d)}function f(d){return d===null||z(d)?(e.exit(
"definition"),r.parser.defined.push(i),t(d)):n(d)}}function bL(e,t,n){return r;function r(s){return ie(s)?Ja(e,i)(s):n(s)}function i(s){return P0(e,a,n,"definitionTitle","definitionTitleMarker","defin\
itionTitleString")(s)}function a(s){return G(s)?F(e,o,"whitespace")(s):o(s)}function o(s){return s===null||z(s)?t(s):n(s)}}var wg={name:"hardBreakEscape",tokenize:yL};function yL(e,t,n){return r;function r(a){return e.enter("hardBreakEscape"),e.consume(a),i}function i(a){return z(a)?(e.exit("hardBreakEscape"),t(a)):n(a)}}var Mg={name:"headingAtx",resolve:vL,tokenize:SL};function vL(e,t){let n=e.length-2,r=3;if(e[r][1].type==="whitespace"&&(r+=2),n-2>r&&e[n][1].type==="whitespace"&&(n-=2),e[n][1].type==="atxHeadingSequ\
ence"&&(r===n-1||n-4>r&&e[n-2][1].type==="whitespace")&&(n-=r+1===n?2:4),n>r){let i={type:"atxHeadingText",start:e[r][1].start,end:e[n][1].end},a={type:"chunkText",start:e[r][1].start,end:e[n][1].end,
contentType:"text"};st(e,r,n-r+1,[["enter",i,t],["enter",a,t],["exit",a,t],["exit",i,t]])}return e}function SL(e,t,n){let r=0;return i;function i(c){return e.enter("atxHeading"),a(c)}function a(c){return e.
enter("atxHeadingSequence"),o(c)}function o(c){return c===35&&r++<6?(e.consume(c),o):c===null||ie(c)?(e.exit("atxHeadingSequence"),s(c)):n(c)}function s(c){return c===35?(e.enter("atxHeadingSequence"),
l(c)):c===null||z(c)?(e.exit("atxHeading"),t(c)):G(c)?F(e,s,"whitespace")(c):(e.enter("atxHeadingText"),u(c))}function l(c){return c===35?(e.consume(c),l):(e.exit("atxHeadingSequence"),s(c))}function u(c){
return c===null||c===35||ie(c)?(e.exit("atxHeadingText"),s(c)):(e.consume(c),u)}}var B0=["address","article","aside","base","basefont","blockquote","body","caption","center","col","colgroup","dd","details","dialog","dir","div","dl","dt","fieldset","figcaption","figure","footer","f\
orm","frame","frameset","h1","h2","h3","h4","h5","h6","head","header","hr","html","iframe","legend","li","link","main","menu","menuitem","nav","noframes","ol","optgroup","option","p","param","search",
"section","summary","table","tbody","td","tfoot","th","thead","title","tr","track","ul"],rc=["pre","script","style","textarea"];var Tg={concrete:!0,name:"htmlFlow",resolveTo:wL,tokenize:ML},EL={partial:!0,tokenize:TL};function wL(e){let t=e.length;for(;t--&&!(e[t][0]==="enter"&&e[t][1].type==="htmlFlow"););return t>1&&e[t-2][1].
type==="linePrefix"&&(e[t][1].start=e[t-2][1].start,e[t+1][1].start=e[t-2][1].start,e.splice(t-2,2)),e}function ML(e,t,n){let r=this,i,a,o,s,l;return u;function u(E){return c(E)}function c(E){return e.
enter("htmlFlow"),e.enter("htmlFlowData"),e.consume(E),x}function x(E){return E===33?(e.consume(E),f):E===47?(e.consume(E),a=!0,b):E===63?(e.consume(E),i=3,r.interrupt?t:S):Fe(E)?(e.consume(E),o=String.
fromCharCode(E),v):n(E)}function f(E){return E===45?(e.consume(E),i=2,d):E===91?(e.consume(E),i=5,s=0,m):Fe(E)?(e.consume(E),i=4,r.interrupt?t:S):n(E)}function d(E){return E===45?(e.consume(E),r.interrupt?
t:S):n(E)}function m(E){let tn="CDATA[";return E===tn.charCodeAt(s++)?(e.consume(E),s===tn.length?r.interrupt?t:J:m):n(E)}function b(E){return Fe(E)?(e.consume(E),o=String.fromCharCode(E),v):n(E)}function v(E){
if(E===null||E===47||E===62||ie(E)){let tn=E===47,so=o.toLowerCase();return!tn&&!a&&rc.includes(so)?(i=1,r.interrupt?t(E):J(E)):B0.includes(o.toLowerCase())?(i=6,tn?(e.consume(E),p):r.interrupt?t(E):J(
E)):(i=7,r.interrupt&&!r.parser.lazy[r.now().line]?n(E):a?h(E):g(E))}return E===45||ze(E)?(e.consume(E),o+=String.fromCharCode(E),v):n(E)}function p(E){return E===62?(e.consume(E),r.interrupt?t:J):n(E)}
function h(E){return G(E)?(e.consume(E),h):w(E)}function g(E){return E===47?(e.consume(E),w):E===58||E===95||Fe(E)?(e.consume(E),y):G(E)?(e.consume(E),g):w(E)}function y(E){return E===45||E===46||E===
58||E===95||ze(E)?(e.consume(E),y):C(E)}function C(E){return E===61?(e.consume(E),M):G(E)?(e.consume(E),C):g(E)}function M(E){return E===null||E===60||E===61||E===62||E===96?n(E):E===34||E===39?(e.consume(
E),l=E,N):G(E)?(e.consume(E),M):R(E)}function N(E){return E===l?(e.consume(E),l=null,D):E===null||z(E)?n(E):(e.consume(E),N)}function R(E){return E===null||E===34||E===39||E===47||E===60||E===61||E===
62||E===96||ie(E)?C(E):(e.consume(E),R)}function D(E){return E===47||E===62||G(E)?g(E):n(E)}function w(E){return E===62?(e.consume(E),B):n(E)}function B(E){return E===null||z(E)?J(E):G(E)?(e.consume(E),
B):n(E)}function J(E){return E===45&&i===2?(e.consume(E),j):E===60&&i===1?(e.consume(E),Y):E===62&&i===4?(e.consume(E),Rt):E===63&&i===3?(e.consume(E),S):E===93&&i===5?(e.consume(E),ae):z(E)&&(i===6||
i===7)?(e.exit("htmlFlowData"),e.check(EL,_r,q)(E)):E===null||z(E)?(e.exit("htmlFlowData"),q(E)):(e.consume(E),J)}function q(E){return e.check(ec,I,_r)(E)}function I(E){return e.enter("lineEnding"),e.
consume(E),e.exit("lineEnding"),U}function U(E){return E===null||z(E)?q(E):(e.enter("htmlFlowData"),J(E))}function j(E){return E===45?(e.consume(E),S):J(E)}function Y(E){return E===47?(e.consume(E),o=
"",$):J(E)}function $(E){if(E===62){let tn=o.toLowerCase();return rc.includes(tn)?(e.consume(E),Rt):J(E)}return Fe(E)&&o.length<8?(e.consume(E),o+=String.fromCharCode(E),$):J(E)}function ae(E){return E===
93?(e.consume(E),S):J(E)}function S(E){return E===62?(e.consume(E),Rt):E===45&&i===2?(e.consume(E),S):J(E)}function Rt(E){return E===null||z(E)?(e.exit("htmlFlowData"),_r(E)):(e.consume(E),Rt)}function _r(E){
return e.exit("htmlFlow"),t(E)}}function TL(e,t,n){return r;function r(i){return e.enter("lineEnding"),e.consume(i),e.exit("lineEnding"),e.attempt(Mr,t,n)}}var Cg={name:"htmlText",tokenize:CL};function CL(e,t,n){let r=this,i,a,o;return s;function s(S){return e.enter("htmlText"),e.enter("htmlTextData"),e.consume(S),l}function l(S){return S===33?(e.consume(
S),u):S===47?(e.consume(S),C):S===63?(e.consume(S),g):Fe(S)?(e.consume(S),R):n(S)}function u(S){return S===45?(e.consume(S),c):S===91?(e.consume(S),a=0,m):Fe(S)?(e.consume(S),h):n(S)}function c(S){return S===
45?(e.consume(S),d):n(S)}function x(S){return S===null?n(S):S===45?(e.consume(S),f):z(S)?(o=x,Y(S)):(e.consume(S),x)}function f(S){return S===45?(e.consume(S),d):x(S)}function d(S){return S===62?j(S):
S===45?f(S):x(S)}function m(S){let Rt="CDATA[";return S===Rt.charCodeAt(a++)?(e.consume(S),a===Rt.length?b:m):n(S)}function b(S){return S===null?n(S):S===93?(e.consume(S),v):z(S)?(o=b,Y(S)):(e.consume(
S),b)}function v(S){return S===93?(e.consume(S),p):b(S)}function p(S){return S===62?j(S):S===93?(e.consume(S),p):b(S)}function h(S){return S===null||S===62?j(S):z(S)?(o=h,Y(S)):(e.consume(S),h)}function g(S){
return S===null?n(S):S===63?(e.consume(S),y):z(S)?(o=g,Y(S)):(e.consume(S),g)}function y(S){return S===62?j(S):g(S)}function C(S){return Fe(S)?(e.consume(S),M):n(S)}function M(S){return S===45||ze(S)?
(e.consume(S),M):N(S)}function N(S){return z(S)?(o=N,Y(S)):G(S)?(e.consume(S),N):j(S)}function R(S){return S===45||ze(S)?(e.consume(S),R):S===47||S===62||ie(S)?D(S):n(S)}function D(S){return S===47?(e.
consume(S),j):S===58||S===95||Fe(S)?(e.consume(S),w):z(S)?(o=D,Y(S)):G(S)?(e.consume(S),D):j(S)}function w(S){return S===45||S===46||S===58||S===95||ze(S)?(e.consume(S),w):B(S)}function B(S){return S===
61?(e.consume(S),J):z(S)?(o=B,Y(S)):G(S)?(e.consume(S),B):D(S)}function J(S){return S===null||S===60||S===61||S===62||S===96?n(S):S===34||S===39?(e.consume(S),i=S,q):z(S)?(o=J,Y(S)):G(S)?(e.consume(S),
J):(e.consume(S),I)}function q(S){return S===i?(e.consume(S),i=void 0,U):S===null?n(S):z(S)?(o=q,Y(S)):(e.consume(S),q)}function I(S){return S===null||S===34||S===39||S===60||S===61||S===96?n(S):S===47||
S===62||ie(S)?D(S):(e.consume(S),I)}function U(S){return S===47||S===62||ie(S)?D(S):n(S)}function j(S){return S===62?(e.consume(S),e.exit("htmlTextData"),e.exit("htmlText"),t):n(S)}function Y(S){return e.
exit("htmlTextData"),e.enter("lineEnding"),e.consume(S),e.exit("lineEnding"),$}function $(S){return G(S)?F(e,ae,"linePrefix",r.parser.constructs.disable.null.includes("codeIndented")?void 0:4)(S):ae(S)}
function ae(S){return e.enter("htmlTextData"),o(S)}}var Wa={name:"labelEnd",resolveAll:RL,resolveTo:AL,tokenize:OL},kL={tokenize:qL},NL={tokenize:LL},_L={tokenize:DL};function RL(e){let t=-1,n=[];for(;++t<e.length;){let r=e[t][1];if(n.push(e[t]),r.type===
"labelImage"||r.type==="labelLink"||r.type==="labelEnd"){let i=r.type==="labelImage"?4:2;r.type="data",t+=i}}return e.length!==n.length&&st(e,0,e.length,n),e}function AL(e,t){let n=e.length,r=0,i,a,o;
for(;n--;){let c=e[n][1];if(i){if(c.type==="link"||c.type==="labelLink"&&c._inactive)break;e[n][0]==="enter"&&c.type==="labelLink"&&(c._inactive=!0)}else if(a){if(e[n][0]==="enter"&&(c.type==="labelIm\
age"||c.type==="labelLink")&&!c._balanced&&(i=n,c.type!=="labelLink")){r=2;break}}else c.type==="labelEnd"&&(a=n)}let s={type:e[i][1].type==="labelLink"?"link":"image",start:{...e[i][1].start},end:{...e[e.
length-1][1].end}},l={type:"label",start:{...e[i][1].start},end:{...e[a][1].end}},u={type:"labelText",start:{...e[i+r+2][1].end},end:{...e[a-2][1].start}};return o=[["enter",s,t],["enter",l,t]],o=Ut(o,
e.slice(i+1,i+r+3)),o=Ut(o,[["enter",u,t]]),o=Ut(o,ta(t.parser.constructs.insideSpan.null,e.slice(i+r+4,a-3),t)),o=Ut(o,[["exit",u,t],e[a-2],e[a-1],["exit",l,t]]),o=Ut(o,e.slice(a+1)),o=Ut(o,[["exit",
s,t]]),st(e,i,e.length,o),e}function OL(e,t,n){let r=this,i=r._labelStarts,a,o;if(i){for(;i.length>0&&i[i.length-1]._balanced;)i.pop();a=i[i.length-1]}return s;function s(f){return a?a._inactive?x(f):
(o=r.parser.defined.includes(Nt(r.sliceSerialize({start:a.end,end:r.now()}))),e.enter("labelEnd"),e.enter("labelMarker"),e.consume(f),e.exit("labelMarker"),e.exit("labelEnd"),l):n(f)}function l(f){return f===
40?e.attempt(kL,c,o?c:x)(f):f===91?e.attempt(NL,c,o?u:x)(f):o?c(f):x(f)}function u(f){return e.attempt(_L,c,x)(f)}function c(f){return i.pop(),t(f)}function x(f){return a._balanced=!0,n(f)}}function qL(e,t,n){
return r;function r(x){return e.enter("resource"),e.enter("resourceMarker"),e.consume(x),e.exit("resourceMarker"),i}function i(x){return ie(x)?Ja(e,a)(x):a(x)}function a(x){return x===41?c(x):z0(e,o,s,
"resourceDestination","resourceDestinationLiteral","resourceDestinationLiteralMarker","resourceDestinationRaw","resourceDestinationString",32)(x)}function o(x){return ie(x)?Ja(e,l)(x):c(x)}function s(x){
return n(x)}function l(x){return x===34||x===39||x===40?P0(e,u,n,"resourceTitle","resourceTitleMarker","resourceTitleString")(x):c(x)}function u(x){return ie(x)?Ja(e,c)(x):c(x)}function c(x){return x===
41?(e.enter("resourceMarker"),e.consume(x),e.exit("resourceMarker"),e.exit("resource"),t):n(x)}}function LL(e,t,n){let r=this;return i;function i(s){return U0.call(r,e,a,o,"reference","referenceMarker",
"referenceString")(s)}function a(s){return r.parser.defined.includes(Nt(r.sliceSerialize(r.events[r.events.length-1][1]).slice(1,-1)))?t(s):n(s)}function o(s){return n(s)}}function DL(e,t,n){return r;
function r(a){return e.enter("reference"),e.enter("referenceMarker"),e.consume(a),e.exit("referenceMarker"),i}function i(a){return a===93?(e.enter("referenceMarker"),e.consume(a),e.exit("referenceMark\
er"),e.exit("reference"),t):n(a)}}var kg={name:"labelStartImage",resolveAll:Wa.resolveAll,tokenize:IL};function IL(e,t,n){let r=this,i;return a;function a(l){return e.enter("labelImage"),e.enter("labelImageMarker"),e.consume(l),e.exit(
"labelImageMarker"),o}function o(l){return l===91?(e.enter("labelMarker"),e.consume(l),e.exit("labelMarker"),i=e.exit("labelImage"),s):n(l)}function s(l){return l===94&&"_hiddenFootnoteSupport"in r.parser.
constructs?n(l):(r._labelStarts=r._labelStarts||[],r._labelStarts.push(i),t(l))}}var Ng={name:"labelStartLink",resolveAll:Wa.resolveAll,tokenize:zL};function zL(e,t,n){let r=this,i;return a;function a(s){return e.enter("labelLink"),e.enter("labelMarker"),e.consume(s),e.exit("label\
Marker"),i=e.exit("labelLink"),o}function o(s){return s===94&&"_hiddenFootnoteSupport"in r.parser.constructs?n(s):(r._labelStarts=r._labelStarts||[],r._labelStarts.push(i),t(s))}}var ic={name:"lineEnding",tokenize:UL};function UL(e,t){return n;function n(r){return e.enter("lineEnding"),e.consume(r),e.exit("lineEnding"),F(e,t,"linePrefix")}}var eo={name:"thematicBreak",tokenize:PL};function PL(e,t,n){let r=0,i;return a;function a(u){return e.enter("thematicBreak"),o(u)}function o(u){return i=u,s(u)}function s(u){return u===i?(e.enter("th\
ematicBreakSequence"),l(u)):r>=3&&(u===null||z(u))?(e.exit("thematicBreak"),t(u)):n(u)}function l(u){return u===i?(e.consume(u),r++,l):(e.exit("thematicBreakSequence"),G(u)?F(e,s,"whitespace")(u):s(u))}}var _t={continuation:{tokenize:FL},exit:VL,name:"list",tokenize:GL},BL={partial:!0,tokenize:YL},HL={partial:!0,tokenize:jL};function GL(e,t,n){let r=this,i=r.events[r.events.length-1],a=i&&i[1].type===
"linePrefix"?i[2].sliceSerialize(i[1],!0).length:0,o=0;return s;function s(d){let m=r.containerState.type||(d===42||d===43||d===45?"listUnordered":"listOrdered");if(m==="listUnordered"?!r.containerState.
marker||d===r.containerState.marker:Ju(d)){if(r.containerState.type||(r.containerState.type=m,e.enter(m,{_container:!0})),m==="listUnordered")return e.enter("listItemPrefix"),d===42||d===45?e.check(eo,
n,u)(d):u(d);if(!r.interrupt||d===49)return e.enter("listItemPrefix"),e.enter("listItemValue"),l(d)}return n(d)}function l(d){return Ju(d)&&++o<10?(e.consume(d),l):(!r.interrupt||o<2)&&(r.containerState.
marker?d===r.containerState.marker:d===41||d===46)?(e.exit("listItemValue"),u(d)):n(d)}function u(d){return e.enter("listItemMarker"),e.consume(d),e.exit("listItemMarker"),r.containerState.marker=r.containerState.
marker||d,e.check(Mr,r.interrupt?n:c,e.attempt(BL,f,x))}function c(d){return r.containerState.initialBlankLine=!0,a++,f(d)}function x(d){return G(d)?(e.enter("listItemPrefixWhitespace"),e.consume(d),e.
exit("listItemPrefixWhitespace"),f):n(d)}function f(d){return r.containerState.size=a+r.sliceSerialize(e.exit("listItemPrefix"),!0).length,t(d)}}function FL(e,t,n){let r=this;return r.containerState._closeFlow=
void 0,e.check(Mr,i,a);function i(s){return r.containerState.furtherBlankLines=r.containerState.furtherBlankLines||r.containerState.initialBlankLine,F(e,t,"listItemIndent",r.containerState.size+1)(s)}
function a(s){return r.containerState.furtherBlankLines||!G(s)?(r.containerState.furtherBlankLines=void 0,r.containerState.initialBlankLine=void 0,o(s)):(r.containerState.furtherBlankLines=void 0,r.containerState.
initialBlankLine=void 0,e.attempt(HL,t,o)(s))}function o(s){return r.containerState._closeFlow=!0,r.interrupt=void 0,F(e,e.attempt(_t,t,n),"linePrefix",r.parser.constructs.disable.null.includes("codeI\
ndented")?void 0:4)(s)}}function jL(e,t,n){let r=this;return F(e,i,"listItemIndent",r.containerState.size+1);function i(a){let o=r.events[r.events.length-1];return o&&o[1].type==="listItemIndent"&&o[2].
sliceSerialize(o[1],!0).length===r.containerState.size?t(a):n(a)}}function VL(e){e.exit(this.containerState.type)}function YL(e,t,n){let r=this;return F(e,i,"listItemPrefixWhitespace",r.parser.constructs.
disable.null.includes("codeIndented")?void 0:5);function i(a){let o=r.events[r.events.length-1];return!G(a)&&o&&o[1].type==="listItemPrefixWhitespace"?t(a):n(a)}}var H0={name:"setextUnderline",resolveTo:$L,tokenize:XL};function $L(e,t){let n=new ri,r=e.length,i,a,o;for(;r--;)if(e[r][0]==="enter"){if(e[r][1].type==="content"){i=r;break}e[r][1].type==="paragraph"&&
(a=r)}else e[r][1].type==="content"&&n.add(r,1,[]),!o&&e[r][1].type==="definition"&&(o=r);let s={type:"setextHeading",start:{...e[i][1].start},end:{...e[e.length-1][1].end}};return e[a][1].type="setex\
tHeadingText",o?(n.add(a,0,[["enter",s,t]]),n.add(o+1,0,[["exit",e[i][1],t]]),e[i][1].end={...e[o][1].end}):e[i][1]=s,n.add(e.length,0,[["exit",s,t]]),n.consume(e),e}function XL(e,t,n){let r=this,i;return a;
function a(u){let c=r.events.length,x;for(;c--;)if(r.events[c][1].type!=="lineEnding"&&r.events[c][1].type!=="linePrefix"&&r.events[c][1].type!=="content"){x=r.events[c][1].type==="paragraph";break}return!r.
parser.lazy[r.now().line]&&(r.interrupt||x)?(e.enter("setextHeadingLine"),i=u,o(u)):n(u)}function o(u){return e.enter("setextHeadingLineSequence"),s(u)}function s(u){return u===i?(e.consume(u),s):(e.exit(
"setextHeadingLineSequence"),G(u)?F(e,l,"lineSuffix")(u):l(u))}function l(u){return u===null||z(u)?(e.exit("setextHeadingLine"),t(u)):n(u)}}var jT={tokenize:KL};function KL(e){let t=this,n=e.attempt(Mr,r,e.attempt(this.parser.constructs.flowInitial,i,F(e,e.attempt(this.parser.constructs.flow,i,e.attempt(Sg,i)),"linePrefix")));return n;function r(a){
if(a===null){e.consume(a);return}return e.enter("lineEndingBlank"),e.consume(a),e.exit("lineEndingBlank"),t.currentConstruct=void 0,n}function i(a){if(a===null){e.consume(a);return}return e.enter("lin\
eEnding"),e.consume(a),e.exit("lineEnding"),t.currentConstruct=void 0,n}}var VT={resolveAll:KT()},YT=XT("string"),$T=XT("text");function XT(e){return{resolveAll:KT(e==="text"?QL:void 0),tokenize:t};function t(n){let r=this,i=this.parser.constructs[e],a=n.attempt(i,o,s);return o;
function o(c){return u(c)?a(c):s(c)}function s(c){if(c===null){n.consume(c);return}return n.enter("data"),n.consume(c),l}function l(c){return u(c)?(n.exit("data"),a(c)):(n.consume(c),l)}function u(c){
if(c===null)return!0;let x=i[c],f=-1;if(x)for(;++f<x.length;){let d=x[f];if(!d.previous||d.previous.call(r,r.previous))return!0}return!1}}}function KT(e){return t;function t(n,r){let i=-1,a;for(;++i<=
n.length;)a===void 0?n[i]&&n[i][1].type==="data"&&(a=i,i++):(!n[i]||n[i][1].type!=="data")&&(i!==a+2&&(n[a][1].end=n[i-1][1].end,n.splice(a+2,i-a-2),i=a+2),a=void 0);return e?e(n,r):n}}function QL(e,t){
let n=new ri,r=0;for(;++r<=e.length;)if((r===e.length||e[r][1].type==="lineEnding")&&e[r-1][1].type==="data"){let i=e[r-1][1],a=t.sliceStream(i),o=a.length,s=-1,l=0,u;for(;o--;){let c=a[o];if(typeof c==
"string"){for(s=c.length;c.charCodeAt(s-1)===32;)l++,s--;if(s)break;s=-1}else if(c===-2)u=!0,l++;else if(c!==-1){o++;break}}if(t._contentTypeTextTrailing&&r===e.length&&(l=0),l){let c={type:r===e.length||
u||l<2?"lineSuffix":"hardBreakTrailing",start:{_bufferIndex:o?s:i.start._bufferIndex+s,_index:i.start._index+o,line:i.end.line,column:i.end.column-l,offset:i.end.offset-l},end:{...i.end}};i.end={...c.
start},i.start.offset===i.end.offset?Object.assign(i,c):n.add(r,0,[["enter",c,t],["exit",c,t]])}r++}return n.consume(e),e}var _g={};Fb(_g,{attentionMarkers:()=>i9,contentInitial:()=>JL,disable:()=>a9,document:()=>ZL,flow:()=>e9,flowInitial:()=>WL,insideSpan:()=>r9,string:()=>t9,text:()=>n9});var ZL={42:_t,43:_t,45:_t,48:_t,49:_t,50:_t,51:_t,52:_t,53:_t,54:_t,55:_t,56:_t,57:_t,62:A0},JL={91:Eg},WL={[-2]:tc,[-1]:tc,32:tc},e9={35:Mg,42:eo,45:[H0,eo],60:Tg,61:H0,95:eo,96:L0,126:L0},t9={38:q0,
92:O0},n9={[-5]:ic,[-4]:ic,[-3]:ic,33:kg,38:q0,42:Wu,60:[yg,Cg],91:Ng,92:[wg,O0],93:Wa,95:Wu,96:vg},r9={null:[Wu,VT]},i9={null:[42,95]},a9={null:[]};function QT(e,t,n){let r={_bufferIndex:-1,_index:0,line:n&&n.line||1,column:n&&n.column||1,offset:n&&n.offset||0},i={},a=[],o=[],s=[],l=!0,u={attempt:D(N),check:D(R),consume:y,enter:C,exit:M,interrupt:D(
R,{interrupt:!0})},c={code:null,containerState:{},defineSkip:p,events:[],now:v,parser:e,previous:null,sliceSerialize:m,sliceStream:b,write:d},x=t.tokenize.call(c,u),f;return t.resolveAll&&a.push(t),c;
function d(q){return o=Ut(o,q),h(),o[o.length-1]!==null?[]:(w(t,0),c.events=ta(a,c.events,c),c.events)}function m(q,I){return s9(b(q),I)}function b(q){return o9(o,q)}function v(){let{_bufferIndex:q,_index:I,
line:U,column:j,offset:Y}=r;return{_bufferIndex:q,_index:I,line:U,column:j,offset:Y}}function p(q){i[q.line]=q.column,J()}function h(){for(;r._index<o.length;){let q=o[r._index];if(typeof q=="string"){
let I=r._index;for(r._bufferIndex<0&&(r._bufferIndex=0);r._index===I&&r._bufferIndex<q.length;)g(q.charCodeAt(r._bufferIndex))}else g(q)}}function g(q){l=void 0,f=q,x=x(q)}function y(q){z(q)?(r.line++,
r.column=1,r.offset+=q===-3?2:1,J()):q!==-1&&(r.column++,r.offset++),r._bufferIndex<0?r._index++:(r._bufferIndex++,r._bufferIndex===o[r._index].length&&(r._bufferIndex=-1,r._index++)),c.previous=q,l=!0}
function C(q,I){let U=I||{};return U.type=q,U.start=v(),c.events.push(["enter",U,c]),s.push(U),U}function M(q){let I=s.pop();return I.end=v(),c.events.push(["exit",I,c]),I}function N(q,I){w(q,I.from)}
function R(q,I){I.restore()}function D(q,I){return U;function U(j,Y,$){let ae,S,Rt,_r;return Array.isArray(j)?tn(j):"tokenize"in j?tn([j]):E(j);function E(ut){return tl;function tl(Rr){let lo=Rr!==null&&
ut[Rr],ia=Rr!==null&&ut.null,xd=[...Array.isArray(lo)?lo:lo?[lo]:[],...Array.isArray(ia)?ia:ia?[ia]:[]];return tn(xd)(Rr)}}function tn(ut){return ae=ut,S=0,ut.length===0?$:so(ut[S])}function so(ut){return tl;
function tl(Rr){return _r=B(),Rt=ut,ut.partial||(c.currentConstruct=ut),ut.name&&c.parser.constructs.disable.null.includes(ut.name)?mc(Rr):ut.tokenize.call(I?Object.assign(Object.create(c),I):c,u,dc,mc)(
Rr)}}function dc(ut){return l=!0,q(Rt,_r),Y}function mc(ut){return l=!0,_r.restore(),++S<ae.length?so(ae[S]):$}}}function w(q,I){q.resolveAll&&!a.includes(q)&&a.push(q),q.resolve&&st(c.events,I,c.events.
length-I,q.resolve(c.events.slice(I),c)),q.resolveTo&&(c.events=q.resolveTo(c.events,c))}function B(){let q=v(),I=c.previous,U=c.currentConstruct,j=c.events.length,Y=Array.from(s);return{from:j,restore:$};
function $(){r=q,c.previous=I,c.currentConstruct=U,c.events.length=j,s=Y,J()}}function J(){r.line in i&&r.column<2&&(r.column=i[r.line],r.offset+=i[r.line]-1)}}function o9(e,t){let n=t.start._index,r=t.
start._bufferIndex,i=t.end._index,a=t.end._bufferIndex,o;if(n===i)o=[e[n].slice(r,a)];else{if(o=e.slice(n,i),r>-1){let s=o[0];typeof s=="string"?o[0]=s.slice(r):o.shift()}a>0&&o.push(e[i].slice(0,a))}
return o}function s9(e,t){let n=-1,r=[],i;for(;++n<e.length;){let a=e[n],o;if(typeof a=="string")o=a;else switch(a){case-5:{o="\r";break}case-4:{o=`
`;break}case-3:{o=`\r
`;break}case-2:{o=t?" ":"	";break}case-1:{if(!t&&i)continue;o=" ";break}default:o=String.fromCharCode(a)}i=a===-2,r.push(o)}return r.join("")}function Rg(e){let r={constructs:N0([_g,...(e||{}).extensions||[]]),content:i(PT),defined:[],document:i(GT),flow:i(jT),lazy:{},string:i(YT),text:i($T)};return r;function i(a){return o;function o(s){return QT(
r,a,s)}}}function Ag(e){for(;!I0(e););return e}var ZT=/[\0\t\n\r]/g;function Og(){let e=1,t="",n=!0,r;return i;function i(a,o,s){a=t+(typeof a=="string"?a.toString():new TextDecoder(o||void 0).decode(a));let l=[],u=0;for(t="",n&&(a.charCodeAt(0)===
65279&&u++,n=void 0);u<a.length;){ZT.lastIndex=u;let c=ZT.exec(a),x=c&&c.index!==void 0?c.index:a.length,f=a.charCodeAt(x);if(!c){t=a.slice(u);break}if(f===10&&u===x&&r)l.push(-3),r=void 0;else switch(r&&
(l.push(-5),r=void 0),u<x&&(l.push(a.slice(u,x)),e+=x-u),f){case 0:{l.push(65533),e++;break}case 9:{let d=Math.ceil(e/4)*4;for(l.push(-2);e++<d;)l.push(-1);break}case 10:{l.push(-4),e=1;break}default:
r=!0,e=1}u=x+1}return s&&(r&&l.push(-5),t&&l.push(t),l.push(null)),l}}var l9=/\\([!-/:-@[-`{-~])|&(#(?:\d{1,7}|x[\da-f]{1,6})|[\da-z]{1,31});/gi;function JT(e){return e.replace(l9,u9)}function u9(e,t,n){if(t)return t;if(n.charCodeAt(0)===35){let i=n.charCodeAt(1),a=i===
120||i===88;return _0(n.slice(a?2:1),a?16:10)}return Gs(n)||e}var eC={}.hasOwnProperty;function qg(e,t,n){return t&&typeof t=="object"&&(n=t,t=void 0),c9(n)(Ag(Rg(n).document().write(Og()(e,t,!0))))}function c9(e){let t={afterExit:[],beforeEnter:[],transforms:[],
canContainEols:["emphasis","fragment","heading","paragraph","strong"],enter:{autolink:o(Bb),autolinkProtocol:w,autolinkEmail:w,atxHeading:o(zb),blockQuote:o(lo),characterEscape:w,characterReference:w,
codeFenced:o(ia),codeFencedFenceInfo:s,codeFencedFenceMeta:s,codeIndented:o(ia,s),codeText:o(xd,s),codeTextData:w,data:w,codeFlowValue:w,definition:o(cN),definitionDestinationString:s,definitionLabelString:s,
definitionTitleString:s,emphasis:o(xN),hardBreakEscape:o(Ub),hardBreakTrailing:o(Ub),htmlFlow:o(Pb,s),htmlFlowData:w,htmlText:o(Pb,s),htmlTextData:w,image:o(fN),label:s,link:o(Bb),listItem:o(dN),listItemValue:d,
listOrdered:o(Hb,f),listUnordered:o(Hb),paragraph:o(mN),reference:tn,referenceString:s,resourceDestinationString:s,resourceTitleString:s,setextHeading:o(zb),strong:o(pN),thematicBreak:o(gN)},exit:{atxHeading:u(),
atxHeadingSequence:M,autolink:u(),autolinkEmail:Rr,autolinkProtocol:tl,blockQuote:u(),characterEscapeValue:B,characterReferenceMarkerHexadecimal:dc,characterReferenceMarkerNumeric:dc,characterReferenceValue:mc,
characterReference:ut,codeFenced:u(p),codeFencedFence:v,codeFencedFenceInfo:m,codeFencedFenceMeta:b,codeFlowValue:B,codeIndented:u(h),codeText:u(j),codeTextData:B,data:B,definition:u(),definitionDestinationString:C,
definitionLabelString:g,definitionTitleString:y,emphasis:u(),hardBreakEscape:u(q),hardBreakTrailing:u(q),htmlFlow:u(I),htmlFlowData:B,htmlText:u(U),htmlTextData:B,image:u($),label:S,labelText:ae,lineEnding:J,
link:u(Y),listItem:u(),listOrdered:u(),listUnordered:u(),paragraph:u(),referenceString:so,resourceDestinationString:Rt,resourceTitleString:_r,resource:E,setextHeading:u(D),setextHeadingLineSequence:R,
setextHeadingText:N,strong:u(),thematicBreak:u()}};tC(t,(e||{}).mdastExtensions||[]);let n={};return r;function r(k){let L={type:"root",children:[],position:void 0},W={stack:[L],tokenStack:[],config:t,
enter:l,exit:c,buffer:s,resume:x,data:n},ne=[],Ht=[],Oe=-1;for(;++Oe<k.length;)if(Ht.push(k[Oe]),k[Oe][1].type==="listOrdered"||k[Oe][1].type==="listUnordered")if(k[Oe][0]==="enter")ne.push(Ht.length-
1);else{let Gt=ne.pop();a(Ht,Gt)}for(k=Ht,Oe=-1;++Oe<k.length;){let Gt=t[k[Oe][0]];k[Oe][0]==="enter"&&t.beforeEnter.length>0&&i(t.beforeEnter,{...W,sliceSerialize:k[Oe][2].sliceSerialize},k[Oe][1]),eC.
call(Gt,k[Oe][1].type)&&Gt[k[Oe][1].type].call({...W,sliceSerialize:k[Oe][2].sliceSerialize},k[Oe][1]),k[Oe][0]==="exit"&&t.afterExit.length>0&&i(t.afterExit,{...W,sliceSerialize:k[Oe][2].sliceSerialize},
k[Oe][1])}if(W.tokenStack.length>0){let Gt=W.tokenStack[W.tokenStack.length-1];(Gt[1]||WT).call(W,void 0,Gt[0])}for(L.position={start:na(k.length>0?k[0][1].start:{line:1,column:1,offset:0}),end:na(k.length>
0?k[k.length-2][1].end:{line:1,column:1,offset:0})},Oe=-1;++Oe<t.transforms.length;)L=t.transforms[Oe](L)||L;return L}function i(k,L,W){let ne=-1;for(;++ne<k.length;)k[ne].call(L,W)}function a(k,L){let W=k.
length-1,ne=L-1,Ht=-1,Oe=!1,Gt,er,nl,rl,il=[];for(;++ne<=W;){let nn=k[ne];switch(nn[1].type){case"listUnordered":case"listOrdered":case"blockQuote":{nn[0]==="enter"?Ht++:Ht--,rl=void 0;break}case"line\
EndingBlank":{nn[0]==="enter"&&(Gt&&!rl&&!Ht&&!nl&&(nl=ne),rl=void 0);break}case"linePrefix":case"listItemValue":case"listItemMarker":case"listItemPrefix":case"listItemPrefixWhitespace":break;default:
rl=void 0}if(!Ht&&nn[0]==="enter"&&nn[1].type==="listItemPrefix"||Ht===-1&&nn[0]==="exit"&&(nn[1].type==="listUnordered"||nn[1].type==="listOrdered")){if(Gt){let uo=ne;for(er=void 0;uo--;){let Ar=k[uo];
if(Ar[1].type==="lineEnding"||Ar[1].type==="lineEndingBlank"){if(Ar[0]==="exit")continue;er&&(k[er][1].type="lineEndingBlank",Oe=!0),Ar[1].type="lineEnding",er=uo}else if(!(Ar[1].type==="linePrefix"||
Ar[1].type==="blockQuotePrefix"||Ar[1].type==="blockQuotePrefixWhitespace"||Ar[1].type==="blockQuoteMarker"||Ar[1].type==="listItemIndent"))break}nl&&(!er||nl<er)&&(Gt._spread=!0),Gt.end=Object.assign(
{},er?k[er][1].start:nn[1].end),il.push({at:er||ne,event:["exit",Gt,nn[2]]})}if(nn[1].type==="listItemPrefix"){let uo={type:"listItem",_spread:!1,start:Object.assign({},nn[1].start),end:void 0};Gt=uo,
il.push({at:ne,event:["enter",uo,nn[2]]}),nl=void 0,rl=!0}}}let Gb=k.splice(L),fd=0;for(ne=-1;++ne<Gb.length;){for(;fd<il.length&&il[fd].at===L+ne;)k.push(il[fd++].event);k.push(Gb[ne])}k[L][1]._spread=
Oe}function o(k,L){return W;function W(ne){l.call(this,k(ne),ne),L&&L.call(this,ne)}}function s(){this.stack.push({type:"fragment",children:[]})}function l(k,L,W){this.stack[this.stack.length-1].children.
push(k),this.stack.push(k),this.tokenStack.push([L,W||void 0]),k.position={start:na(L.start),end:void 0}}function u(k){return L;function L(W){k&&k.call(this,W),c.call(this,W)}}function c(k,L){let W=this.
stack.pop(),ne=this.tokenStack.pop();if(!ne)throw new Error("Cannot close `"+k.type+"` ("+Ji({start:k.start,end:k.end})+"): it\u2019s not open");ne[0].type!==k.type&&(L?L.call(this,k,ne[0]):(ne[1]||WT).
call(this,k,ne[0])),W.position.end=na(k.end)}function x(){return ni(this.stack.pop())}function f(){this.data.expectingFirstListItemValue=!0}function d(k){if(this.data.expectingFirstListItemValue){let L=this.
stack[this.stack.length-2];L.start=Number.parseInt(this.sliceSerialize(k),10),this.data.expectingFirstListItemValue=void 0}}function m(){let k=this.resume(),L=this.stack[this.stack.length-1];L.lang=k}
function b(){let k=this.resume(),L=this.stack[this.stack.length-1];L.meta=k}function v(){this.data.flowCodeInside||(this.buffer(),this.data.flowCodeInside=!0)}function p(){let k=this.resume(),L=this.stack[this.
stack.length-1];L.value=k.replace(/^(\r?\n|\r)|(\r?\n|\r)$/g,""),this.data.flowCodeInside=void 0}function h(){let k=this.resume(),L=this.stack[this.stack.length-1];L.value=k.replace(/(\r?\n|\r)$/g,"")}
function g(k){let L=this.resume(),W=this.stack[this.stack.length-1];W.label=L,W.identifier=Nt(this.sliceSerialize(k)).toLowerCase()}function y(){let k=this.resume(),L=this.stack[this.stack.length-1];L.
title=k}function C(){let k=this.resume(),L=this.stack[this.stack.length-1];L.url=k}function M(k){let L=this.stack[this.stack.length-1];if(!L.depth){let W=this.sliceSerialize(k).length;L.depth=W}}function N(){
this.data.setextHeadingSlurpLineEnding=!0}function R(k){let L=this.stack[this.stack.length-1];L.depth=this.sliceSerialize(k).codePointAt(0)===61?1:2}function D(){this.data.setextHeadingSlurpLineEnding=
void 0}function w(k){let W=this.stack[this.stack.length-1].children,ne=W[W.length-1];(!ne||ne.type!=="text")&&(ne=hN(),ne.position={start:na(k.start),end:void 0},W.push(ne)),this.stack.push(ne)}function B(k){
let L=this.stack.pop();L.value+=this.sliceSerialize(k),L.position.end=na(k.end)}function J(k){let L=this.stack[this.stack.length-1];if(this.data.atHardBreak){let W=L.children[L.children.length-1];W.position.
end=na(k.end),this.data.atHardBreak=void 0;return}!this.data.setextHeadingSlurpLineEnding&&t.canContainEols.includes(L.type)&&(w.call(this,k),B.call(this,k))}function q(){this.data.atHardBreak=!0}function I(){
let k=this.resume(),L=this.stack[this.stack.length-1];L.value=k}function U(){let k=this.resume(),L=this.stack[this.stack.length-1];L.value=k}function j(){let k=this.resume(),L=this.stack[this.stack.length-
1];L.value=k}function Y(){let k=this.stack[this.stack.length-1];if(this.data.inReference){let L=this.data.referenceType||"shortcut";k.type+="Reference",k.referenceType=L,delete k.url,delete k.title}else
delete k.identifier,delete k.label;this.data.referenceType=void 0}function $(){let k=this.stack[this.stack.length-1];if(this.data.inReference){let L=this.data.referenceType||"shortcut";k.type+="Refere\
nce",k.referenceType=L,delete k.url,delete k.title}else delete k.identifier,delete k.label;this.data.referenceType=void 0}function ae(k){let L=this.sliceSerialize(k),W=this.stack[this.stack.length-2];
W.label=JT(L),W.identifier=Nt(L).toLowerCase()}function S(){let k=this.stack[this.stack.length-1],L=this.resume(),W=this.stack[this.stack.length-1];if(this.data.inReference=!0,W.type==="link"){let ne=k.
children;W.children=ne}else W.alt=L}function Rt(){let k=this.resume(),L=this.stack[this.stack.length-1];L.url=k}function _r(){let k=this.resume(),L=this.stack[this.stack.length-1];L.title=k}function E(){
this.data.inReference=void 0}function tn(){this.data.referenceType="collapsed"}function so(k){let L=this.resume(),W=this.stack[this.stack.length-1];W.label=L,W.identifier=Nt(this.sliceSerialize(k)).toLowerCase(),
this.data.referenceType="full"}function dc(k){this.data.characterReferenceType=k.type}function mc(k){let L=this.sliceSerialize(k),W=this.data.characterReferenceType,ne;W?(ne=_0(L,W==="characterReferen\
ceMarkerNumeric"?10:16),this.data.characterReferenceType=void 0):ne=Gs(L);let Ht=this.stack[this.stack.length-1];Ht.value+=ne}function ut(k){let L=this.stack.pop();L.position.end=na(k.end)}function tl(k){
B.call(this,k);let L=this.stack[this.stack.length-1];L.url=this.sliceSerialize(k)}function Rr(k){B.call(this,k);let L=this.stack[this.stack.length-1];L.url="mailto:"+this.sliceSerialize(k)}function lo(){
return{type:"blockquote",children:[],position:void 0}}function ia(){return{type:"code",lang:null,meta:null,value:"",position:void 0}}function xd(){return{type:"inlineCode",value:"",position:void 0}}function cN(){
return{type:"definition",identifier:"",label:null,title:null,url:"",position:void 0}}function xN(){return{type:"emphasis",children:[],position:void 0}}function zb(){return{type:"heading",depth:0,children:[],
position:void 0}}function Ub(){return{type:"break",position:void 0}}function Pb(){return{type:"html",value:"",position:void 0}}function fN(){return{type:"image",title:null,url:"",alt:null,position:void 0}}
function Bb(){return{type:"link",title:null,url:"",children:[],position:void 0}}function Hb(k){return{type:"list",ordered:k.type==="listOrdered",start:null,spread:k._spread,children:[],position:void 0}}
function dN(k){return{type:"listItem",spread:k._spread,checked:null,children:[],position:void 0}}function mN(){return{type:"paragraph",children:[],position:void 0}}function pN(){return{type:"strong",children:[],
position:void 0}}function hN(){return{type:"text",value:"",position:void 0}}function gN(){return{type:"thematicBreak",position:void 0}}}function na(e){return{line:e.line,column:e.column,offset:e.offset}}
function tC(e,t){let n=-1;for(;++n<t.length;){let r=t[n];Array.isArray(r)?tC(e,r):x9(e,r)}}function x9(e,t){let n;for(n in t)if(eC.call(t,n))switch(n){case"canContainEols":{let r=t[n];r&&e[n].push(...r);
break}case"transforms":{let r=t[n];r&&e[n].push(...r);break}case"afterExit":case"beforeEnter":{let r=t[n];r&&e[n].push(r);break}case"enter":case"exit":{let r=t[n];r&&Object.assign(e[n],r);break}}}function WT(e,t){
throw e?new Error("Cannot close `"+e.type+"` ("+Ji({start:e.start,end:e.end})+"): a different token (`"+t.type+"`, "+Ji({start:t.start,end:t.end})+") is open"):new Error("Cannot close document, a toke\
n (`"+t.type+"`, "+Ji({start:t.start,end:t.end})+") is still open")}function G0(e){let t=this;t.parser=n;function n(r){return qg(r,{...t.data("settings"),...e,extensions:t.data("micromarkExtensions")||[],mdastExtensions:t.data("fromMarkdownExtensions")||[]})}}function nC(e,t){let n={type:"element",tagName:"blockquote",properties:{},children:e.wrap(e.all(t),!0)};return e.patch(t,n),e.applyData(t,n)}function rC(e,t){let n={type:"element",tagName:"br",properties:{},children:[]};return e.patch(t,n),[e.applyData(t,n),{type:"text",value:`
`}]}function iC(e,t){let n=t.value?t.value+`
`:"",r={},i=t.lang?t.lang.split(/\s+/):[];i.length>0&&(r.className=["language-"+i[0]]);let a={type:"element",tagName:"code",properties:r,children:[{type:"text",value:n}]};return t.meta&&(a.data={meta:t.
meta}),e.patch(t,a),a=e.applyData(t,a),a={type:"element",tagName:"pre",properties:{},children:[a]},e.patch(t,a),a}function aC(e,t){let n={type:"element",tagName:"del",properties:{},children:e.all(t)};return e.patch(t,n),e.applyData(t,n)}function oC(e,t){let n={type:"element",tagName:"em",properties:{},children:e.all(t)};return e.patch(t,n),e.applyData(t,n)}function sC(e,t){let n=typeof e.options.clobberPrefix=="string"?e.options.clobberPrefix:"user-content-",r=String(t.identifier).toUpperCase(),i=qn(r.toLowerCase()),a=e.footnoteOrder.indexOf(r),o,s=e.footnoteCounts.
get(r);s===void 0?(s=0,e.footnoteOrder.push(r),o=e.footnoteOrder.length):o=a+1,s+=1,e.footnoteCounts.set(r,s);let l={type:"element",tagName:"a",properties:{href:"#"+n+"fn-"+i,id:n+"fnref-"+i+(s>1?"-"+
s:""),dataFootnoteRef:!0,ariaDescribedBy:["footnote-label"]},children:[{type:"text",value:String(o)}]};e.patch(t,l);let u={type:"element",tagName:"sup",properties:{},children:[l]};return e.patch(t,u),
e.applyData(t,u)}function lC(e,t){let n={type:"element",tagName:"h"+t.depth,properties:{},children:e.all(t)};return e.patch(t,n),e.applyData(t,n)}function uC(e,t){if(e.options.allowDangerousHtml){let n={type:"raw",value:t.value};return e.patch(t,n),e.applyData(t,n)}}function F0(e,t){let n=t.referenceType,r="]";if(n==="collapsed"?r+="[]":n==="full"&&(r+="["+(t.label||t.identifier)+"]"),t.type==="imageReference")return[{type:"text",value:"!["+t.alt+r}];let i=e.all(
t),a=i[0];a&&a.type==="text"?a.value="["+a.value:i.unshift({type:"text",value:"["});let o=i[i.length-1];return o&&o.type==="text"?o.value+=r:i.push({type:"text",value:r}),i}function cC(e,t){let n=String(t.identifier).toUpperCase(),r=e.definitionById.get(n);if(!r)return F0(e,t);let i={src:qn(r.url||"")};t.alt!==null&&t.alt!==void 0&&(i.alt=t.alt),r.title!==null&&r.title!==
void 0&&(i.title=r.title);let a={type:"element",tagName:"img",properties:i,children:[]};return e.patch(t,a),e.applyData(t,a)}function xC(e,t){let n={src:qn(t.url)};t.alt!==null&&t.alt!==void 0&&(n.alt=t.alt),t.title!==null&&t.title!==void 0&&(n.title=t.title);let r={type:"element",tagName:"img",properties:n,children:[]};return e.
patch(t,r),e.applyData(t,r)}function fC(e,t){let n={type:"text",value:t.value.replace(/\r?\n|\r/g," ")};e.patch(t,n);let r={type:"element",tagName:"code",properties:{},children:[n]};return e.patch(t,r),e.applyData(t,r)}function dC(e,t){let n=String(t.identifier).toUpperCase(),r=e.definitionById.get(n);if(!r)return F0(e,t);let i={href:qn(r.url||"")};r.title!==null&&r.title!==void 0&&(i.title=r.title);let a={type:"ele\
ment",tagName:"a",properties:i,children:e.all(t)};return e.patch(t,a),e.applyData(t,a)}function mC(e,t){let n={href:qn(t.url)};t.title!==null&&t.title!==void 0&&(n.title=t.title);let r={type:"element",tagName:"a",properties:n,children:e.all(t)};return e.patch(t,r),e.applyData(t,r)}function pC(e,t,n){let r=e.all(t),i=n?f9(n):hC(t),a={},o=[];if(typeof t.checked=="boolean"){let c=r[0],x;c&&c.type==="element"&&c.tagName==="p"?x=c:(x={type:"element",tagName:"p",properties:{},children:[]},
r.unshift(x)),x.children.length>0&&x.children.unshift({type:"text",value:" "}),x.children.unshift({type:"element",tagName:"input",properties:{type:"checkbox",checked:t.checked,disabled:!0},children:[]}),
a.className=["task-list-item"]}let s=-1;for(;++s<r.length;){let c=r[s];(i||s!==0||c.type!=="element"||c.tagName!=="p")&&o.push({type:"text",value:`
`}),c.type==="element"&&c.tagName==="p"&&!i?o.push(...c.children):o.push(c)}let l=r[r.length-1];l&&(i||l.type!=="element"||l.tagName!=="p")&&o.push({type:"text",value:`
`});let u={type:"element",tagName:"li",properties:a,children:o};return e.patch(t,u),e.applyData(t,u)}function f9(e){let t=!1;if(e.type==="list"){t=e.spread||!1;let{children:n}=e,r=-1;for(;!t&&++r<n.length;)
t=hC(n[r])}return t}function hC(e){let{spread:t}=e;return t??e.children.length>1}function gC(e,t){let n={},r=e.all(t),i=-1;for(typeof t.start=="number"&&t.start!==1&&(n.start=t.start);++i<r.length;){let o=r[i];if(o.type==="element"&&o.tagName==="li"&&o.properties&&Array.isArray(o.
properties.className)&&o.properties.className.includes("task-list-item")){n.className=["contains-task-list"];break}}let a={type:"element",tagName:t.ordered?"ol":"ul",properties:n,children:e.wrap(r,!0)};
return e.patch(t,a),e.applyData(t,a)}function bC(e,t){let n={type:"element",tagName:"p",properties:{},children:e.all(t)};return e.patch(t,n),e.applyData(t,n)}function yC(e,t){let n={type:"root",children:e.wrap(e.all(t))};return e.patch(t,n),e.applyData(t,n)}function vC(e,t){let n={type:"element",tagName:"strong",properties:{},children:e.all(t)};return e.patch(t,n),e.applyData(t,n)}function SC(e,t){let n=e.all(t),r=n.shift(),i=[];if(r){let o={type:"element",tagName:"thead",properties:{},children:e.wrap([r],!0)};e.patch(t.children[0],o),i.push(o)}if(n.length>0){let o={type:"eleme\
nt",tagName:"tbody",properties:{},children:e.wrap(n,!0)},s=Hs(t.children[1]),l=k0(t.children[t.children.length-1]);s&&l&&(o.position={start:s,end:l}),i.push(o)}let a={type:"element",tagName:"table",properties:{},
children:e.wrap(i,!0)};return e.patch(t,a),e.applyData(t,a)}function EC(e,t,n){let r=n?n.children:void 0,a=(r?r.indexOf(t):1)===0?"th":"td",o=n&&n.type==="table"?n.align:void 0,s=o?o.length:t.children.length,l=-1,u=[];for(;++l<s;){let x=t.children[l],f={},d=o?
o[l]:void 0;d&&(f.align=d);let m={type:"element",tagName:a,properties:f,children:[]};x&&(m.children=e.all(x),e.patch(x,m),m=e.applyData(x,m)),u.push(m)}let c={type:"element",tagName:"tr",properties:{},
children:e.wrap(u,!0)};return e.patch(t,c),e.applyData(t,c)}function wC(e,t){let n={type:"element",tagName:"td",properties:{},children:e.all(t)};return e.patch(t,n),e.applyData(t,n)}function TC(e){let t=String(e),n=/\r?\n|\r/g,r=n.exec(t),i=0,a=[];for(;r;)a.push(MC(t.slice(i,r.index),i>0,!0),r[0]),i=r.index+r[0].length,r=n.exec(t);return a.push(MC(t.slice(i),i>0,!1)),a.join("")}function MC(e,t,n){
let r=0,i=e.length;if(t){let a=e.codePointAt(r);for(;a===9||a===32;)r++,a=e.codePointAt(r)}if(n){let a=e.codePointAt(i-1);for(;a===9||a===32;)i--,a=e.codePointAt(i-1)}return i>r?e.slice(r,i):""}function CC(e,t){let n={type:"text",value:TC(String(t.value))};return e.patch(t,n),e.applyData(t,n)}function kC(e,t){let n={type:"element",tagName:"hr",properties:{},children:[]};return e.patch(t,n),e.applyData(t,n)}var NC={blockquote:nC,break:rC,code:iC,delete:aC,emphasis:oC,footnoteReference:sC,heading:lC,html:uC,imageReference:cC,image:xC,inlineCode:fC,linkReference:dC,link:mC,listItem:pC,list:gC,paragraph:bC,
root:yC,strong:vC,table:SC,tableCell:wC,tableRow:EC,text:CC,thematicBreak:kC,toml:j0,yaml:j0,definition:j0,footnoteDefinition:j0};function j0(){}var{defineProperty:_C}=Object,{hasOwnProperty:h9}=Object.prototype,Lg=typeof self=="object"?self:globalThis,RC=(e,t)=>{switch(e){case"Function":case"SharedWorker":case"Worker":case"eval":case"setInter\
val":case"setTimeout":throw new TypeError("unable to deserialize "+e);case"AggregateError":return new Lg[e]([],t)}return new Lg[e](t)},g9=(e,t)=>{let n=(i,a)=>(e.set(a,i),i),r=i=>{if(e.has(i))return e.
get(i);let[a,o]=t[i];switch(a){case 0:case-1:return n(o,i);case 1:{let s=n([],i);for(let l of o)s.push(r(l));return s}case 2:{let s=n({},i);for(let[l,u]of o){let c=r(l),x=r(u);c==="__proto__"?_C(s,c,{
value:x,configurable:!0,enumerable:!0,writable:!0}):s[c]=x}return s}case 3:return n(new Date(o),i);case 4:{let{source:s,flags:l}=o;return n(new RegExp(s,l),i)}case 5:{let s=n(new Map,i);for(let[l,u]of o)
s.set(r(l),r(u));return s}case 6:{let s=n(new Set,i);for(let l of o)s.add(r(l));return s}case 7:{let{name:s,message:l}=o,u=n(typeof Lg[s]=="function"?RC(s,l):new Error(l),i);return h9.call(o,"cause")&&
_C(u,"cause",{value:r(o.cause),configurable:!0,writable:!0}),u}case 8:return n(BigInt(o),i);case"BigInt":return n(Object(BigInt(o)),i);case"ArrayBuffer":return n(new Uint8Array(o).buffer,o);case"DataV\
iew":{let{buffer:s}=new Uint8Array(o);return n(new DataView(s),o)}case"-0":return-0}return n(RC(a,o),i)};return r},zg=e=>g9(new Map,e)(0);var to="",{toString:b9}={},{keys:y9,is:v9,getOwnPropertyDescriptor:S9}=Object,Fs=e=>{let t=typeof e;if(t!=="object"||!e)return[0,t];let n=b9.call(e).slice(8,-1);switch(n){case"Array":return[1,to];case"\
Object":return[2,to];case"Date":return[3,to];case"RegExp":return[4,to];case"Map":return[5,to];case"Set":return[6,to];case"DataView":return[1,n]}return n.includes("Array")?[1,n]:e instanceof Error?[7,e.
name||"Error"]:[2,n]},ac=([e,t])=>e===0&&(t==="function"||t==="symbol"),E9=(e,t,n,r)=>{let i=(o,s)=>{let l=r.push(o)-1;return n.set(s,l),l},a=o=>{if(n.has(o))return n.get(o);let[s,l]=Fs(o);switch(s){case 0:{
let d=o;switch(l){case"bigint":s=8,d=o.toString();break;case"number":if(!o&&v9(o,-0))return r.push(["-0"])-1;break;case"function":case"symbol":if(e)throw new TypeError("unable to serialize "+l);d=null;
break;case"undefined":return i([-1],o)}return i([s,d],o)}case 1:{if(l){let b=o;return l==="DataView"?b=new Uint8Array(o.buffer):l==="ArrayBuffer"&&(b=new Uint8Array(o)),i([l,[...b]],o)}let d=[],m=i([s,
d],o);for(let b of o)d.push(a(b));return m}case 2:{if(l)switch(l){case"BigInt":return i([l,o.toString()],o);case"Boolean":case"Number":case"String":return i([l,o.valueOf()],o)}if(t&&"toJSON"in o)return a(
o.toJSON());let d=[],m=i([s,d],o);for(let b of y9(o))(e||!ac(Fs(o[b])))&&d.push([a(b),a(o[b])]);return m}case 3:return i([s,isNaN(o.getTime())?to:o.toISOString()],o);case 4:{let{source:d,flags:m}=o;return i(
[s,{source:d,flags:m}],o)}case 5:{let d=[],m=i([s,d],o);for(let[b,v]of o)(e||!(ac(Fs(b))||ac(Fs(v))))&&d.push([a(b),a(v)]);return m}case 6:{let d=[],m=i([s,d],o);for(let b of o)(e||!ac(Fs(b)))&&d.push(
a(b));return m}}let{message:u}=o,c={name:l,message:u},x=i([s,c],o),f=S9(o,"cause");if(f&&"value"in f){let d=f.value;(e||!ac(Fs(d)))&&(c.cause=a(d))}return x};return a},Ug=(e,{json:t,lossy:n}={})=>{let r=[];
return E9(!(t||n),!!t,new Map,r)(e),r};var js=typeof structuredClone=="function"?(e,t)=>t&&("json"in t||"lossy"in t)?zg(Ug(e,t)):structuredClone(e):(e,t)=>zg(Ug(e,t));function w9(e,t){let n=[{type:"text",value:"\u21A9"}];return t>1&&n.push({type:"element",tagName:"sup",properties:{},children:[{type:"text",value:String(t)}]}),n}function M9(e,t){return"Back to refere\
nce "+(e+1)+(t>1?"-"+t:"")}function DC(e){let t=typeof e.options.clobberPrefix=="string"?e.options.clobberPrefix:"user-content-",n=e.options.footnoteBackContent||w9,r=e.options.footnoteBackLabel||M9,i=e.
options.footnoteLabel||"Footnotes",a=e.options.footnoteLabelTagName||"h2",o=e.options.footnoteLabelProperties||{className:["sr-only"]},s=[],l=[],u=-1;for(;++u<e.footnoteOrder.length;){let c=e.footnoteById.
get(e.footnoteOrder[u]);c&&(s[u]=e.all(c))}for(u=-1;++u<e.footnoteOrder.length;){let c=e.footnoteById.get(e.footnoteOrder[u]);if(!c)continue;let x=s[u],f=String(c.identifier).toUpperCase(),d=qn(f.toLowerCase()),
m=0,b=[],v=e.footnoteCounts.get(f);for(;v!==void 0&&++m<=v;){b.length>0&&b.push({type:"text",value:" "});let g=typeof n=="string"?n:n(u,m);typeof g=="string"&&(g={type:"text",value:g}),b.push({type:"e\
lement",tagName:"a",properties:{href:"#"+t+"fnref-"+d+(m>1?"-"+m:""),dataFootnoteBackref:"",ariaLabel:typeof r=="string"?r:r(u,m),className:["data-footnote-backref"]},children:Array.isArray(g)?g:[g]})}
let p=x[x.length-1];if(p&&p.type==="element"&&p.tagName==="p"){let g=p.children[p.children.length-1];g&&g.type==="text"?g.value+=" ":p.children.push({type:"text",value:" "}),p.children.push(...b)}else
x.push(...b);let h={type:"element",tagName:"li",properties:{id:t+"fn-"+d},children:e.wrap(x,!0)};e.patch(c,h),l.push(h)}if(l.length!==0)return{type:"element",tagName:"section",properties:{dataFootnotes:!0,
className:["footnotes"]},children:[{type:"element",tagName:a,properties:{...js(o),id:"footnote-label"},children:[{type:"text",value:i}]},{type:"text",value:`
`},{type:"element",tagName:"ol",properties:{},children:e.wrap(l,!0)},{type:"text",value:`
`}]}}var ra=(function(e){if(e==null)return N9;if(typeof e=="function")return Y0(e);if(typeof e=="object")return Array.isArray(e)?T9(e):C9(e);if(typeof e=="string")return k9(e);throw new Error("Expected fun\
ction, string, or object as test")});function T9(e){let t=[],n=-1;for(;++n<e.length;)t[n]=ra(e[n]);return Y0(r);function r(...i){let a=-1;for(;++a<t.length;)if(t[a].apply(this,i))return!0;return!1}}function C9(e){
let t=e;return Y0(n);function n(r){let i=r,a;for(a in e)if(i[a]!==t[a])return!1;return!0}}function k9(e){return Y0(t);function t(n){return n&&n.type===e}}function Y0(e){return t;function t(n,r,i){return!!(_9(
n)&&e.call(this,n,typeof r=="number"?r:void 0,i||void 0))}}function N9(){return!0}function _9(e){return e!==null&&typeof e=="object"&&"type"in e}var zC=[],$0=!0,Tr=!1,no="skip";function Vs(e,t,n,r){if(!e||typeof e!="object")throw new Error("Unexpected value `"+e+"` for `tree`, expected node");let i=!0,a,o,s,l;if(typeof n=="function"||n&&typeof n==
"object"?(a=t,o=n,r&&(i=!1)):(o=t,n&&(i=!1)),typeof o=="function")s=o;else if(o&&typeof o=="object"){if(!(o.enter===null||o.enter===void 0))if(typeof o.enter=="function")s=o.enter;else throw new Error(
"Unexpected value `"+o.enter+"` for `visitors.enter`, expected optional visitor");if(typeof o.exit=="function")l=o.exit;else throw new Error("Unexpected value `"+o.exit+"` for `visitors.exit`, expecte\
d visitor (pass a visitor directly if you only want an enter visitor)")}else throw new Error("Unexpected value `"+o+"` for `enter` or `visitors`, expected visitor or object with visitors");let u=ra(a),
c=i?1:-1;x(e,void 0,[])();function x(f,d,m){let b=f&&typeof f=="object"?f:{};if(typeof b.type=="string"){let p=typeof b.tagName=="string"?b.tagName:typeof b.name=="string"?b.name:void 0;Object.defineProperty(
v,"name",{value:"node ("+(f.type+(p?"<"+p+">":""))+")"})}return v;function v(){let p=!a||u(f,d,m[m.length-1]||void 0),h=zC;if(s&&p&&(h=IC(s(f,m,d)),h[0]===Tr))return h;if("children"in f&&f.children){let g=f;
if(g.children&&h[0]!==no){let y=(i?-1:g.children.length)+c,C=[...m,g];for(;y>-1&&y<g.children.length;){let M=g.children[y],N=x(M,y,C)();if(N[0]===Tr)return N;y=typeof N[1]=="number"?N[1]:y+c}}}if(l&&p){
let g=IC(l(f,m,d));if(g[0]===no)throw new Error("Unexpected value `"+g[0]+"` from `exit`, expected `CONTINUE`, `EXIT`, index, or nothing");if(g[0]===Tr||typeof g[1]=="number")return g}return h}}}function IC(e){
return Array.isArray(e)?e:typeof e=="number"?[$0,e]:e==null?zC:[e]}function ii(e,t,n,r){let i,a,o;typeof n=="function"||n&&typeof n=="object"?(i=t,a=n,o=r):(a=t,o=n),typeof a=="function"?Vs(e,i,Pg(a),o):Vs(e,i,R9(a),o)}function R9(e){return!e||typeof e!="object"?e:{enter:typeof e.
enter=="function"?Pg(e.enter):e.enter,exit:typeof e.exit=="function"?Pg(e.exit):e.exit}}function Pg(e){return t;function t(n,r,i){return e(n,i,r[r.length-1])}}var Bg={}.hasOwnProperty,A9={};function PC(e,t){let n=t||A9,r=new Map,i=new Map,a=new Map,o={...NC,...n.handlers},s={all:u,applyData:q9,definitionById:r,footnoteById:i,footnoteCounts:a,footnoteOrder:[],
handlers:o,one:l,options:n,patch:O9,wrap:D9};return ii(e,function(c){if(c.type==="definition"||c.type==="footnoteDefinition"){let x=String(c.identifier).toUpperCase();c.type==="definition"?r.has(x)||r.
set(x,c):i.has(x)||i.set(x,c)}}),s;function l(c,x){let{type:f}=c,d=s.handlers[f];if(Bg.call(s.handlers,f)&&d)return d(s,c,x);if(s.options.passThrough&&s.options.passThrough.includes(f)){if("children"in
c){let{children:b,...v}=c;return{...js(v),children:s.all(c)}}return js(c)}return(s.options.unknownHandler||L9)(s,c,x)}function u(c){let x=[];if("children"in c){let f=c.children,d=-1;for(;++d<f.length;){
let m=s.one(f[d],c);if(m){if(d&&f[d-1].type==="break"&&(!Array.isArray(m)&&m.type==="text"&&(m.value=UC(m.value)),!Array.isArray(m)&&m.type==="element")){let b=m.children[0];b&&b.type==="text"&&(b.value=
UC(b.value))}Array.isArray(m)?x.push(...m):x.push(m)}}}return x}}function O9(e,t){e.position&&(t.position=fg(e))}function q9(e,t){let n=t;if(e&&e.data){let{hChildren:r,hName:i,hProperties:a}=e.data;if(typeof i==
"string")if(n.type==="element")n.tagName=i;else{let o="children"in n?n.children:[n];n={type:"element",tagName:i,properties:{},children:o}}n.type==="element"&&a&&Object.assign(n.properties,js(a)),"chil\
dren"in n&&n.children&&r!==null&&r!==void 0&&(n.children=r)}return n}function L9(e,t){let n=t.data||{},r="value"in t&&!(Bg.call(n,"hProperties")||Bg.call(n,"hChildren"))?{type:"text",value:t.value}:{type:"\
element",tagName:"div",properties:{},children:e.all(t)};return e.patch(t,r),e.applyData(t,r)}function D9(e,t){let n=[],r=-1;for(t&&n.push({type:"text",value:`
`});++r<e.length;)r&&n.push({type:"text",value:`
`}),n.push(e[r]);return t&&e.length>0&&n.push({type:"text",value:`
`}),n}function UC(e){let t=0,n=e.charCodeAt(t);for(;n===9||n===32;)t++,n=e.charCodeAt(t);return e.slice(t)}function X0(e,t){let n=PC(e,t),r=n.one(e,void 0),i=DC(n),a=Array.isArray(r)?{type:"root",children:r}:r||{type:"root",children:[]};return i&&("children"in a,a.children.push({type:"text",value:`
`},i)),a}function K0(e,t){return e&&"run"in e?async function(n,r){let i=X0(n,{file:r,...t});await e.run(i,r)}:function(n,r){return X0(n,{file:r,...e||t})}}function Hg(e){if(e)throw e}var J0=A(XC(),1);function oc(e){if(typeof e!="object"||e===null)return!1;let t=Object.getPrototypeOf(e);return(t===null||t===Object.prototype||Object.getPrototypeOf(t)===null)&&!(Symbol.toStringTag in e)&&!(Symbol.iterator in
e)}function Gg(){let e=[],t={run:n,use:r};return t;function n(...i){let a=-1,o=i.pop();if(typeof o!="function")throw new TypeError("Expected function as last argument, not "+o);s(null,...i);function s(l,...u){
let c=e[++a],x=-1;if(l){o(l);return}for(;++x<i.length;)(u[x]===null||u[x]===void 0)&&(u[x]=i[x]);i=u,c?KC(c,s)(...u):o(null,...u)}}function r(i){if(typeof i!="function")throw new TypeError("Expected `\
middelware` to be a function, not "+i);return e.push(i),t}}function KC(e,t){let n;return r;function r(...o){let s=e.length>o.length,l;s&&o.push(i);try{l=e.apply(this,o)}catch(u){let c=u;if(s&&n)throw c;
return i(c)}s||(l&&l.then&&typeof l.then=="function"?l.then(a,i):l instanceof Error?i(l):a(l))}function i(o,...s){n||(n=!0,t(o,...s))}function a(o){i(null,o)}}var Wn={basename:I9,dirname:z9,extname:U9,join:P9,sep:"/"};function I9(e,t){if(t!==void 0&&typeof t!="string")throw new TypeError('"ext" argument must be a string');sc(e);let n=0,r=-1,i=e.length,a;if(t===
void 0||t.length===0||t.length>e.length){for(;i--;)if(e.codePointAt(i)===47){if(a){n=i+1;break}}else r<0&&(a=!0,r=i+1);return r<0?"":e.slice(n,r)}if(t===e)return"";let o=-1,s=t.length-1;for(;i--;)if(e.
codePointAt(i)===47){if(a){n=i+1;break}}else o<0&&(a=!0,o=i+1),s>-1&&(e.codePointAt(i)===t.codePointAt(s--)?s<0&&(r=i):(s=-1,r=o));return n===r?r=o:r<0&&(r=e.length),e.slice(n,r)}function z9(e){if(sc(
e),e.length===0)return".";let t=-1,n=e.length,r;for(;--n;)if(e.codePointAt(n)===47){if(r){t=n;break}}else r||(r=!0);return t<0?e.codePointAt(0)===47?"/":".":t===1&&e.codePointAt(0)===47?"//":e.slice(0,
t)}function U9(e){sc(e);let t=e.length,n=-1,r=0,i=-1,a=0,o;for(;t--;){let s=e.codePointAt(t);if(s===47){if(o){r=t+1;break}continue}n<0&&(o=!0,n=t+1),s===46?i<0?i=t:a!==1&&(a=1):i>-1&&(a=-1)}return i<0||
n<0||a===0||a===1&&i===n-1&&i===r+1?"":e.slice(i,n)}function P9(...e){let t=-1,n;for(;++t<e.length;)sc(e[t]),e[t]&&(n=n===void 0?e[t]:n+"/"+e[t]);return n===void 0?".":B9(n)}function B9(e){sc(e);let t=e.
codePointAt(0)===47,n=H9(e,!t);return n.length===0&&!t&&(n="."),n.length>0&&e.codePointAt(e.length-1)===47&&(n+="/"),t?"/"+n:n}function H9(e,t){let n="",r=0,i=-1,a=0,o=-1,s,l;for(;++o<=e.length;){if(o<
e.length)s=e.codePointAt(o);else{if(s===47)break;s=47}if(s===47){if(!(i===o-1||a===1))if(i!==o-1&&a===2){if(n.length<2||r!==2||n.codePointAt(n.length-1)!==46||n.codePointAt(n.length-2)!==46){if(n.length>
2){if(l=n.lastIndexOf("/"),l!==n.length-1){l<0?(n="",r=0):(n=n.slice(0,l),r=n.length-1-n.lastIndexOf("/")),i=o,a=0;continue}}else if(n.length>0){n="",r=0,i=o,a=0;continue}}t&&(n=n.length>0?n+"/..":"..",
r=2)}else n.length>0?n+="/"+e.slice(i+1,o):n=e.slice(i+1,o),r=o-i-1;i=o,a=0}else s===46&&a>-1?a++:a=-1}return n}function sc(e){if(typeof e!="string")throw new TypeError("Path must be a string. Receive\
d "+JSON.stringify(e))}var QC={cwd:G9};function G9(){return"/"}function Ys(e){return!!(e!==null&&typeof e=="object"&&"href"in e&&e.href&&"protocol"in e&&e.protocol&&e.auth===void 0)}function ZC(e){if(typeof e=="string")e=new URL(e);else if(!Ys(e)){let t=new TypeError('The "path" argument must be of type string or an instance of URL. Received `'+e+"`");throw t.code="ERR_INVALID_AR\
G_TYPE",t}if(e.protocol!=="file:"){let t=new TypeError("The URL must be of scheme file");throw t.code="ERR_INVALID_URL_SCHEME",t}return F9(e)}function F9(e){if(e.hostname!==""){let r=new TypeError('Fi\
le URL host must be "localhost" or empty on darwin');throw r.code="ERR_INVALID_FILE_URL_HOST",r}let t=e.pathname,n=-1;for(;++n<t.length;)if(t.codePointAt(n)===37&&t.codePointAt(n+1)===50){let r=t.codePointAt(
n+2);if(r===70||r===102){let i=new TypeError("File URL path must not include encoded / characters");throw i.code="ERR_INVALID_FILE_URL_PATH",i}}return decodeURIComponent(t)}var Fg=["history","path","basename","stem","extname","dirname"],ro=class{constructor(t){let n;t?Ys(t)?n={path:t}:typeof t=="string"||j9(t)?n={value:t}:n=t:n={},this.cwd="cwd"in n?"":QC.cwd(),this.data=
{},this.history=[],this.messages=[],this.value,this.map,this.result,this.stored;let r=-1;for(;++r<Fg.length;){let a=Fg[r];a in n&&n[a]!==void 0&&n[a]!==null&&(this[a]=a==="history"?[...n[a]]:n[a])}let i;
for(i in n)Fg.includes(i)||(this[i]=n[i])}get basename(){return typeof this.path=="string"?Wn.basename(this.path):void 0}set basename(t){Vg(t,"basename"),jg(t,"basename"),this.path=Wn.join(this.dirname||
"",t)}get dirname(){return typeof this.path=="string"?Wn.dirname(this.path):void 0}set dirname(t){JC(this.basename,"dirname"),this.path=Wn.join(t||"",this.basename)}get extname(){return typeof this.path==
"string"?Wn.extname(this.path):void 0}set extname(t){if(jg(t,"extname"),JC(this.dirname,"extname"),t){if(t.codePointAt(0)!==46)throw new Error("`extname` must start with `.`");if(t.includes(".",1))throw new Error(
"`extname` cannot contain multiple dots")}this.path=Wn.join(this.dirname,this.stem+(t||""))}get path(){return this.history[this.history.length-1]}set path(t){Ys(t)&&(t=ZC(t)),Vg(t,"path"),this.path!==
t&&this.history.push(t)}get stem(){return typeof this.path=="string"?Wn.basename(this.path,this.extname):void 0}set stem(t){Vg(t,"stem"),jg(t,"stem"),this.path=Wn.join(this.dirname||"",t+(this.extname||
""))}fail(t,n,r){let i=this.message(t,n,r);throw i.fatal=!0,i}info(t,n,r){let i=this.message(t,n,r);return i.fatal=void 0,i}message(t,n,r){let i=new ti(t,n,r);return this.path&&(i.name=this.path+":"+i.
name,i.file=this.path),i.fatal=!1,this.messages.push(i),i}toString(t){return this.value===void 0?"":typeof this.value=="string"?this.value:new TextDecoder(t||void 0).decode(this.value)}};function jg(e,t){
if(e&&e.includes(Wn.sep))throw new Error("`"+t+"` cannot be a path: did not expect `"+Wn.sep+"`")}function Vg(e,t){if(!e)throw new Error("`"+t+"` cannot be empty")}function JC(e,t){if(!e)throw new Error(
"Setting `"+t+"` requires `path` to be set too")}function j9(e){return!!(e&&typeof e=="object"&&"byteLength"in e&&"byteOffset"in e)}var WC=(function(e){let r=this.constructor.prototype,i=r[e],a=function(){return i.apply(a,arguments)};return Object.setPrototypeOf(a,r),a});var V9={}.hasOwnProperty,Kg=class e extends WC{constructor(){super("copy"),this.Compiler=void 0,this.Parser=void 0,this.attachers=[],this.compiler=void 0,this.freezeIndex=-1,this.frozen=void 0,this.namespace=
{},this.parser=void 0,this.transformers=Gg()}copy(){let t=new e,n=-1;for(;++n<this.attachers.length;){let r=this.attachers[n];t.use(...r)}return t.data((0,J0.default)(!0,{},this.namespace)),t}data(t,n){
return typeof t=="string"?arguments.length===2?(Xg("data",this.frozen),this.namespace[t]=n,this):V9.call(this.namespace,t)&&this.namespace[t]||void 0:t?(Xg("data",this.frozen),this.namespace=t,this):this.
namespace}freeze(){if(this.frozen)return this;let t=this;for(;++this.freezeIndex<this.attachers.length;){let[n,...r]=this.attachers[this.freezeIndex];if(r[0]===!1)continue;r[0]===!0&&(r[0]=void 0);let i=n.
call(t,...r);typeof i=="function"&&this.transformers.use(i)}return this.frozen=!0,this.freezeIndex=Number.POSITIVE_INFINITY,this}parse(t){this.freeze();let n=Z0(t),r=this.parser||this.Parser;return Yg(
"parse",r),r(String(n),n)}process(t,n){let r=this;return this.freeze(),Yg("process",this.parser||this.Parser),$g("process",this.compiler||this.Compiler),n?i(void 0,n):new Promise(i);function i(a,o){let s=Z0(
t),l=r.parse(s);r.run(l,s,function(c,x,f){if(c||!x||!f)return u(c);let d=x,m=r.stringify(d,f);$9(m)?f.value=m:f.result=m,u(c,f)});function u(c,x){c||!x?o(c):a?a(x):n(void 0,x)}}}processSync(t){let n=!1,
r;return this.freeze(),Yg("processSync",this.parser||this.Parser),$g("processSync",this.compiler||this.Compiler),this.process(t,i),tk("processSync","process",n),r;function i(a,o){n=!0,Hg(a),r=o}}run(t,n,r){
ek(t),this.freeze();let i=this.transformers;return!r&&typeof n=="function"&&(r=n,n=void 0),r?a(void 0,r):new Promise(a);function a(o,s){let l=Z0(n);i.run(t,l,u);function u(c,x,f){let d=x||t;c?s(c):o?o(
d):r(void 0,d,f)}}}runSync(t,n){let r=!1,i;return this.run(t,n,a),tk("runSync","run",r),i;function a(o,s){Hg(o),i=s,r=!0}}stringify(t,n){this.freeze();let r=Z0(n),i=this.compiler||this.Compiler;return $g(
"stringify",i),ek(t),i(t,r)}use(t,...n){let r=this.attachers,i=this.namespace;if(Xg("use",this.frozen),t!=null)if(typeof t=="function")l(t,n);else if(typeof t=="object")Array.isArray(t)?s(t):o(t);else
throw new TypeError("Expected usable value, not `"+t+"`");return this;function a(u){if(typeof u=="function")l(u,[]);else if(typeof u=="object")if(Array.isArray(u)){let[c,...x]=u;l(c,x)}else o(u);else throw new TypeError(
"Expected usable value, not `"+u+"`")}function o(u){if(!("plugins"in u)&&!("settings"in u))throw new Error("Expected usable value but received an empty preset, which is probably a mistake: presets typ\
ically come with `plugins` and sometimes with `settings`, but this has neither");s(u.plugins),u.settings&&(i.settings=(0,J0.default)(!0,i.settings,u.settings))}function s(u){let c=-1;if(u!=null)if(Array.
isArray(u))for(;++c<u.length;){let x=u[c];a(x)}else throw new TypeError("Expected a list of plugins, not `"+u+"`")}function l(u,c){let x=-1,f=-1;for(;++x<r.length;)if(r[x][0]===u){f=x;break}if(f===-1)
r.push([u,...c]);else if(c.length>0){let[d,...m]=c,b=r[f][1];oc(b)&&oc(d)&&(d=(0,J0.default)(!0,b,d)),r[f]=[u,d,...m]}}}},Qg=new Kg().freeze();function Yg(e,t){if(typeof t!="function")throw new TypeError(
"Cannot `"+e+"` without `parser`")}function $g(e,t){if(typeof t!="function")throw new TypeError("Cannot `"+e+"` without `compiler`")}function Xg(e,t){if(t)throw new Error("Cannot call `"+e+"` on a fro\
zen processor.\nCreate a new processor first, by calling it: use `processor()` instead of `processor`.")}function ek(e){if(!oc(e)||typeof e.type!="string")throw new TypeError("Expected node, got `"+e+
"`")}function tk(e,t,n){if(!n)throw new Error("`"+e+"` finished async. Use `"+t+"` instead")}function Z0(e){return Y9(e)?e:new ro(e)}function Y9(e){return!!(e&&typeof e=="object"&&"message"in e&&"mess\
ages"in e)}function $9(e){return typeof e=="string"||X9(e)}function X9(e){return!!(e&&typeof e=="object"&&"byteLength"in e&&"byteOffset"in e)}var K9="https://github.com/remarkjs/react-markdown/blob/main/changelog.md",nk=[],rk={allowDangerousHtml:!0},Q9=/^(https?|ircs?|mailto|xmpp)$/i,Z9=[{from:"astPlugins",id:"remove-buggy-html-in-markdown-\
parser"},{from:"allowDangerousHtml",id:"remove-buggy-html-in-markdown-parser"},{from:"allowNode",id:"replace-allownode-allowedtypes-and-disallowedtypes",to:"allowElement"},{from:"allowedTypes",id:"rep\
lace-allownode-allowedtypes-and-disallowedtypes",to:"allowedElements"},{from:"className",id:"remove-classname"},{from:"disallowedTypes",id:"replace-allownode-allowedtypes-and-disallowedtypes",to:"disa\
llowedElements"},{from:"escapeHtml",id:"remove-buggy-html-in-markdown-parser"},{from:"includeElementIndex",id:"#remove-includeelementindex"},{from:"includeNodeIndex",id:"change-includenodeindex-to-inc\
ludeelementindex"},{from:"linkTarget",id:"remove-linktarget"},{from:"plugins",id:"change-plugins-to-remarkplugins",to:"remarkPlugins"},{from:"rawSourcePos",id:"#remove-rawsourcepos"},{from:"renderers",
id:"change-renderers-to-components",to:"components"},{from:"source",id:"change-source-to-children",to:"children"},{from:"sourcePos",id:"#remove-sourcepos"},{from:"transformImageUri",id:"#add-urltransf\
orm",to:"urlTransform"},{from:"transformLinkUri",id:"#add-urltransform",to:"urlTransform"}];function Zg(e){let t=J9(e),n=W9(e);return eD(t.runSync(t.parse(n),n),e)}function J9(e){let t=e.rehypePlugins||nk,n=e.remarkPlugins||nk,r=e.remarkRehypeOptions?{...e.remarkRehypeOptions,...rk}:rk;return Qg().use(G0).use(n).use(K0,r).use(t)}function W9(e){let t=e.children||
"",n=new ro;return typeof t=="string"?n.value=t:(""+t,void 0),n}function eD(e,t){let n=t.allowedElements,r=t.allowElement,i=t.components,a=t.disallowedElements,o=t.skipHtml,s=t.unwrapDisallowed,l=t.urlTransform||
ak;for(let c of Z9)Object.hasOwn(t,c.from)&&(""+c.from+(c.to?"use `"+c.to+"` instead":"remove it")+K9+c.id,void 0);return n&&a&&void 0,ii(e,u),pg(e,{Fragment:$s.Fragment,components:i,ignoreInvalidStyle:!0,
jsx:$s.jsx,jsxs:$s.jsxs,passKeys:!0,passNode:!0});function u(c,x,f){if(c.type==="raw"&&f&&typeof x=="number")return o?f.children.splice(x,1):f.children[x]={type:"text",value:c.value},x;if(c.type==="el\
ement"){let d;for(d in Zu)if(Object.hasOwn(Zu,d)&&Object.hasOwn(c.properties,d)){let m=c.properties[d],b=Zu[d];(b===null||b.includes(c.tagName))&&(c.properties[d]=l(String(m||""),d,c))}}if(c.type==="e\
lement"){let d=n?!n.includes(c.tagName):a?a.includes(c.tagName):!1;if(!d&&r&&typeof x=="number"&&(d=!r(c,x,f)),d&&f&&typeof x=="number")return s&&c.children?f.children.splice(x,1,...c.children):f.children.
splice(x,1),x}}}function ak(e){let t=e.indexOf(":"),n=e.indexOf("?"),r=e.indexOf("#"),i=e.indexOf("/");return t===-1||i!==-1&&t>i||n!==-1&&t>n||r!==-1&&t>r||Q9.test(e.slice(0,t))?e:""}function Jg(e){if(typeof e!="string")throw new TypeError("Expected a string");return e.replace(/[|\\{}()[\]^$+*?.]/g,"\\$&").replace(/-/g,"\\x2d")}function lc(e,t,n){let i=ra((n||{}).ignore||[]),a=tD(t),o=-1;for(;++o<a.length;)Vs(e,s);function s(u,c,x){if(u.type==="text"&&typeof x=="number")return l(u,c,x);if(i(u,x,c[c.length-1]))return no}function l(u,c,x){
let f=c[c.length-1],d=a[o][0],m=a[o][1],b=0,v=!1,p=[];d.lastIndex=0;let h=d.exec(u.value);for(;h;){let y=h.index,C={index:h.index,input:h.input,stack:[...c,u]},M=m(...h,C);if(typeof M=="string"&&(M=M.
length>0?{type:"text",value:M}:void 0),M!==!1){if(b!==y&&g({type:"text",value:u.value.slice(b,y)}),Array.isArray(M))for(let N of M)g(N);else M&&g(M);b=y+h[0].length,v=!0}if(M===!1||h[0].length===0){let N=u.
value.codePointAt(y)||0;d.lastIndex=y+(/[uv]/.test(d.flags)&&N>65535?2:1)}if(!d.global)break;h=d.exec(u.value)}return v?(b<u.value.length&&g({type:"text",value:u.value.slice(b)}),f.children.splice(x,1,
...p)):p=[u],x+p.length;function g(y){let C=p[p.length-1];C&&C.type==="text"&&y.type==="text"?C.value+=y.value:p.push(y)}}}function tD(e){if(!Array.isArray(e))throw new TypeError("Expected find and re\
place tuple or list of tuples");let t=[],n=!e[0]||Array.isArray(e[0])?e:[e],r=-1;for(;++r<n.length;){let i=n[r];t.push([nD(i[0]),rD(i[1])])}return t}function nD(e){return typeof e=="string"?new RegExp(
Jg(e),"g"):e}function rD(e){return typeof e=="function"?e:function(){return e}}function Wg(e){lc(e,[/\r?\n|\r/g,iD])}function iD(){return{type:"break"}}function W0(){return function(e){Wg(e)}}function eb(e,t){let n=String(e);if(typeof t!="string")throw new TypeError("Expected character");let r=0,i=n.indexOf(t);for(;i!==-1;)r++,i=n.indexOf(t,i+t.length);return r}var tb="phrasing",nb=["autolink","link","image","label"];function ib(){return{transforms:[cD],enter:{literalAutolink:aD,literalAutolinkEmail:rb,literalAutolinkHttp:rb,literalAutolinkWww:rb},exit:{literalAutolink:uD,
literalAutolinkEmail:lD,literalAutolinkHttp:oD,literalAutolinkWww:sD}}}function ab(){return{unsafe:[{character:"@",before:"[+\\-.\\w]",after:"[\\-.\\w]",inConstruct:tb,notInConstruct:nb},{character:".",
before:"[Ww]{3}",inConstruct:tb,notInConstruct:nb},{character:":",before:"[PSps]",after:"\\/",inConstruct:tb,notInConstruct:nb}]}}function aD(e){this.enter({type:"link",title:null,url:"",children:[],position:void 0},
e)}function rb(e){this.config.enter.autolinkProtocol.call(this,e)}function oD(e){this.config.exit.autolinkProtocol.call(this,e)}function sD(e){this.config.exit.data.call(this,e);let t=this.stack[this.
stack.length-1];t.type,t.url="http://"+this.sliceSerialize(e)}function lD(e){this.config.exit.autolinkEmail.call(this,e)}function uD(e){this.exit(e)}function cD(e){lc(e,[[/(?<![\da-z])(https?:\/\/|www(?=\.))([\w-]*\.[\w\-.]*)([^\t\n\r ]*)/gi,
xD],[/(?<![\w+\-.@])xmpp:([\w+\-.]+)@([\w-]+(?:\.[\w-]+)+)(\/(?:[\w\-/]|\.(?=[\dA-Za-z]))*)?/g,mD],[/(?<![\w+\-.@])mailto:([\w+\-.]+)@([\w-]+(?:\.[\w-]+)+)/g,dD],[/(?<![\w+\-.]|(?:^|[^\d@A-Za-z])(?:mailto|xmpp):)([\w+\-.]+)@([\w-]+(?:\.[\w-]+)+)/g,
fD]],{ignore:["link","linkReference"]})}function xD(e,t,n,r,i){if(!gD(i))return!1;let a="";if(/^w/i.test(t)&&(n=t+n,t="",a="http://"),Wi(n.charCodeAt(0))||!pD(n))return!1;let o=hD(n+r),s={type:"link",
title:null,url:a+t+o[0],children:[{type:"text",value:t+o[0],position:void 0}],position:void 0};return o[1]?[s,{type:"text",value:o[1],position:void 0}]:s}function fD(e,t,n){return/[\d\-_]$/.test(n)?!1:
{type:"link",title:null,url:"mailto:"+t+"@"+n,children:[{type:"text",value:t+"@"+n,position:void 0}],position:void 0}}function dD(e,t,n){if(/[\d\-_]$/.test(n))return!1;let r="mailto:"+t+"@"+n;return{type:"\
link",title:null,url:r,children:[{type:"text",value:r,position:void 0}],position:void 0}}function mD(e,t,n,r,i){if(/[\d\-_]$/.test(n)||r&&(!/[A-Za-z]$/.test(r)||i.input.charAt(i.index+e.length)==="@"))
return!1;let a="xmpp:"+t+"@"+n+(r||"");return{type:"link",title:null,url:a,children:[{type:"text",value:a,position:void 0}],position:void 0}}function pD(e){let t=e.split(".");return!(t.length<2||t[t.length-
1]&&(/_/.test(t[t.length-1])||!/[\dA-Za-z]/.test(t[t.length-1]))||t[t.length-2]&&(/_/.test(t[t.length-2])||!/[\dA-Za-z]/.test(t[t.length-2])))}function hD(e){let t=e.length;for(;t>0;){let o=e.charCodeAt(
t-1);if(o===33||o===34||o===38||o===39||o===41||o===44||o===46||o===58||o===59||o===60||o===62||o===63||o===93||o===125)t--;else break}if(t===e.length)return[e,void 0];let n=e.slice(t);e=e.slice(0,t);
let r=n.indexOf(")"),i=eb(e,"("),a=eb(e,")");for(;r!==-1&&i>a;)e+=n.slice(0,r+1),n=n.slice(r+1),r=n.indexOf(")"),a++;return[e,n]}function gD(e){let t=e.input.charCodeAt(e.index-1);return e.index===0||
wr(t)||Wi(t)}ok.peek=CD;function bD(){this.buffer()}function yD(e){this.enter({type:"footnoteReference",identifier:"",label:""},e)}function vD(){this.buffer()}function SD(e){this.enter({type:"footnoteDefinition",identifier:"",
label:"",children:[]},e)}function ED(e){let t=this.resume(),n=this.stack[this.stack.length-1];n.type,n.identifier=Nt(this.sliceSerialize(e)).toLowerCase(),n.label=t}function wD(e){this.exit(e)}function MD(e){
let t=this.resume(),n=this.stack[this.stack.length-1];n.type,n.identifier=Nt(this.sliceSerialize(e)).toLowerCase(),n.label=t}function TD(e){this.exit(e)}function CD(){return"["}function ok(e,t,n,r){let i=n.
createTracker(r),a=i.move("[^"),o=n.enter("footnoteReference"),s=n.enter("reference");return a+=i.move(n.safe(n.associationId(e),{after:"]",before:a})),s(),o(),a+=i.move("]"),a}function ob(){return{enter:{
gfmFootnoteCallString:bD,gfmFootnoteCall:yD,gfmFootnoteDefinitionLabelString:vD,gfmFootnoteDefinition:SD},exit:{gfmFootnoteCallString:ED,gfmFootnoteCall:wD,gfmFootnoteDefinitionLabelString:MD,gfmFootnoteDefinition:TD}}}
function sb(e){let t=!1;return e&&e.firstLineBlank&&(t=!0),{handlers:{footnoteDefinition:n,footnoteReference:ok},unsafe:[{character:"[",inConstruct:["label","phrasing","reference"]}]};function n(r,i,a,o){
let s=a.createTracker(o),l=s.move("[^"),u=a.enter("footnoteDefinition"),c=a.enter("label");return l+=s.move(a.safe(a.associationId(r),{before:l,after:"]"})),c(),l+=s.move("]:"),r.children&&r.children.
length>0&&(s.shift(4),l+=s.move((t?`
`:" ")+a.indentLines(a.containerFlow(r,s.current()),t?sk:kD))),u(),l}}function kD(e,t,n){return t===0?e:sk(e,t,n)}function sk(e,t,n){return(n?"":"    ")+e}var ND=["autolink","destinationLiteral","destinationRaw","reference","titleQuote","titleApostrophe"];cb.attention=AD;cb.peek=OD;function lb(){return{canContainEols:["delete"],enter:{strikethrough:_D},
exit:{strikethrough:RD}}}function ub(){return{handlers:{delete:cb},unsafe:[{character:"~",inConstruct:"phrasing",notInConstruct:ND}]}}function _D(e){this.enter({type:"delete",children:[],position:void 0},
e)}function RD(e){this.exit(e)}function cb(e,t,n,r){let i=n.createTracker(r),a=n.stack.includes("strikethrough")?"~":"~~",o=n.enter("strikethrough"),s=i.move(a);return s+=n.containerPhrasing(e,{...i.current(),
before:s,after:"~"}),s+=i.move(a),o(),s}function AD(){return{construct:"strikethrough",markers:["~"],sizes:[2,1]}}function OD(){return"~"}function qD(e){return e.length}function uk(e,t){let n=t||{},r=(n.align||[]).concat(),i=n.stringLength||qD,a=[],o=[],s=[],l=[],u=0,c=-1;for(;++c<e.length;){let b=[],v=[],p=-1;for(e[c].length>u&&(u=e[c].
length);++p<e[c].length;){let h=LD(e[c][p]);if(n.alignDelimiters!==!1){let g=i(h);v[p]=g,(l[p]===void 0||g>l[p])&&(l[p]=g)}b.push(h)}o[c]=b,s[c]=v}let x=-1;if(typeof r=="object"&&"length"in r)for(;++x<
u;)a[x]=lk(r[x]);else{let b=lk(r);for(;++x<u;)a[x]=b}x=-1;let f=[],d=[];for(;++x<u;){let b=a[x],v="",p="";b===99?(v=":",p=":"):b===108?v=":":b===114&&(p=":");let h=n.alignDelimiters===!1?1:Math.max(1,
l[x]-v.length-p.length),g=v+"-".repeat(h)+p;n.alignDelimiters!==!1&&(h=v.length+h+p.length,h>l[x]&&(l[x]=h),d[x]=h),f[x]=g}o.splice(1,0,f),s.splice(1,0,d),c=-1;let m=[];for(;++c<o.length;){let b=o[c],
v=s[c],p=n.fillRows===!1?Math.max(1,o[c===1?0:c].length):u;x=-1;let h=[];for(;++x<p;){let g=b[x]||"",y="",C="";if(n.alignDelimiters!==!1){let M=l[x]-(v[x]||0),N=a[x];if(N===114)y=" ".repeat(M);else if(N===
99){let R=M/2;M%2?(y=" ".repeat(R+.5),C=" ".repeat(R-.5)):(y=" ".repeat(R),C=y)}else C=" ".repeat(M)}n.delimiterStart!==!1&&!x&&h.push("|"),n.padding!==!1&&!(n.alignDelimiters===!1&&g==="")&&(n.delimiterStart!==
!1||x)&&h.push(" "),n.alignDelimiters!==!1&&h.push(y),h.push(g),n.alignDelimiters!==!1&&h.push(C),n.padding!==!1&&h.push(" "),(n.delimiterEnd!==!1||x!==p-1)&&h.push("|")}m.push(n.delimiterEnd===!1?h.join(
"").replace(/ +$/,""):h.join(""))}return m.join(`
`)}function LD(e){return e==null?"":String(e)}function lk(e){let t=typeof e=="string"?e.codePointAt(0):0;return t===67||t===99?99:t===76||t===108?108:t===82||t===114?114:0}var xb=ra(["break","delete","emphasis","footnote","footnoteReference","image","imageReference","inlineCode","inlineMath","link","linkReference","mdxJsxTextElement","mdxTextExpression","strong","text",
"textDirective"]);function ck(e,t,n,r){let i=n.enter("blockquote"),a=n.createTracker(r);a.move("> "),a.shift(2);let o=n.indentLines(n.containerFlow(e,a.current()),DD);return i(),o}function DD(e,t,n){return">"+(n?"":" ")+
e}function fk(e,t){return xk(e,t.inConstruct,!0)&&!xk(e,t.notInConstruct,!1)}function xk(e,t,n){if(typeof t=="string"&&(t=[t]),!t||t.length===0)return n;let r=-1;for(;++r<t.length;)if(e.includes(t[r]))return!0;
return!1}function fb(e,t,n,r){let i=-1;for(;++i<n.unsafe.length;){let a=n.unsafe[i];if(a.character===`
`&&!a.before&&!a.after&&fk(n.stack,a))return/[\t ]/.test(r.before)?"":" "}return`\\
`}function dk(e,t){let n=String(e),r=n.indexOf(t),i=r,a=0,o=0;if(typeof t!="string")throw new TypeError("Expected substring");for(;r!==-1;)r===i?++a>o&&(o=a):a=1,i=r+t.length,r=n.indexOf(t,i);return o}function mk(e,t){return!!(t.options.fences===!1&&e.value&&!e.lang&&/[^\n\r ]/.test(e.value)&&!/^[\t ]*(?:[\n\r]|$)|(?:^|[\n\r])[\t ]*$/.test(e.value))}function pk(e){let t=e.options.fence||"`";if(t!=="`"&&t!=="~")throw new Error("Cannot serialize code with `"+t+"` for `options.fence`, expected `` ` `` or `~`");return t}function hk(e,t,n,r){let i=pk(n),a=e.value||"";if(mk(e,n)){let x=n.enter("codeIndented"),f=n.indentLines(a,ID);return x(),f}let o=n.createTracker(r),s=i.repeat(Math.max(dk(a,i)+1,3)),l=n.enter("codeFe\
nced"),u=i==="`"?"GraveAccent":"Tilde",c=o.move(s);if(e.lang){let x=n.enter(`codeFencedLang${u}`);c+=o.move(n.safe(e.lang,{before:c,after:" ",encode:["`"],...o.current()})),x()}if(e.lang&&e.meta){let x=n.
enter(`codeFencedMeta${u}`);c+=o.move(" "),c+=o.move(n.safe(e.meta,{before:c,after:`
`,encode:["`"],...o.current()})),x()}return c+=o.move(`
`),a&&(c+=o.move(a+`
`)),c+=o.move(s),l(),c}function ID(e,t,n){return(n?"":"    ")+e}function Xs(e){let t=e.options.quote||'"';if(t!=='"'&&t!=="'")throw new Error("Cannot serialize title with `"+t+"` for `options.quote`, expected `\"`, or `'`");return t}function gk(e,t,n,r){let i=Xs(n),a=i==='"'?"Quote":"Apostrophe",o=n.enter("definition"),s=n.enter("label"),l=n.createTracker(r),u=l.move("[");return u+=l.move(n.safe(n.associationId(e),{before:u,after:"\
]",...l.current()})),u+=l.move("]: "),s(),!e.url||/^<|[\0- \u007F]/.test(e.url)?(s=n.enter("destinationLiteral"),u+=l.move("<"),u+=l.move(n.safe(e.url,{before:u,after:">",...l.current()})),u+=l.move("\
>")):(s=n.enter("destinationRaw"),u+=l.move(n.safe(e.url,{before:u,after:e.title?" ":`
`,...l.current()}))),s(),e.title&&(s=n.enter(`title${a}`),u+=l.move(" "+i),u+=l.move(n.safe(e.title,{before:u,after:i,...l.current()})),u+=l.move(i),s()),o(),u}function bk(e){let t=e.options.emphasis||"*";if(t!=="*"&&t!=="_")throw new Error("Cannot serialize emphasis with `"+t+"` for `options.emphasis`, expected `*`, or `_`");return t}function uc(e){let t=e.codePointAt(0);return t===void 0?"":String.fromCodePoint(t)}function io(e){let t=e.codePointAt(e.length-2);return t!==void 0&&t>65535?e.slice(-2):e.slice(-1)}function ed(e){return"&#x"+e.toString(16).toUpperCase()+";"}function db(e,t,n){let r=Ln(e),i=Ln(t);return r===void 0?i===void 0?n==="_"?{inside:!0,outside:!0}:{inside:!1,outside:!1}:i===1?{inside:!0,outside:!0}:{inside:!1,outside:!0}:r===1?i===void 0?{inside:!1,
outside:!1}:i===1?{inside:!0,outside:!0}:{inside:!1,outside:!1}:i===void 0?{inside:!1,outside:!1}:i===1?{inside:!0,outside:!1}:{inside:!1,outside:!1}}function yk(e){let t=0,n=e.charCodeAt(t);for(;n===9||n===32;)n=e.charCodeAt(++t);if(n!==60)return;if(n=e.charCodeAt(++t),n===33)return n=e.charCodeAt(++t),n===45?2:n===91?5:Fe(n)?4:void 0;if(n===63)return 3;
let r=n===47;if(r&&(n=e.charCodeAt(++t)),!Fe(n))return;let i=t;for(;n===45||ze(n);)n=e.charCodeAt(++t);let a=e.slice(i,t).toLowerCase();return!r&&n!==47&&rc.includes(a)?1:B0.includes(a)?6:7}var Sk=new Map([["*",!1],["_",!0]]);function zD(e,t,n){let r=new Set;for(let a of e){let o=n.get(a);if(o&&a.attention&&t.some(s=>s.attention===a.attention))for(let s of o.tokens)r.add(s.attention)}let i=[];
for(let a of e)a.attention&&r.delete(a.attention)&&i.push(a.attention);return i.reverse(),i}function Ek(e,t,n){let r=[],i=new Map,a=new Map,o=0;for(;o<e.length;){if(!e[o].attention){o++;continue}let s=e[o].
value.charAt(0),l=Sk.get(s),u=o+1;for(;u<e.length&&e[u].attention&&e[u].value.charAt(0)===s;)u++;let c=o?e[o-1].value:t,x=Ln(c.charCodeAt(c.length-1)),f=Ln((u<e.length?e[u].value:n).charCodeAt(0)),d=!f||
f===2&&!!x,m=!x||x===2&&!!f,b={tokens:e.slice(o,u),markers:[],start:0,end:0,open:l?d&&(!!x||!m):d,close:l?m&&(!!f||!d):m,split:l!==void 0};for(let v of b.tokens){i.set(v,[...b.tokens]),a.set(v,b);let p=v.
value.length;for(;p--;)b.markers.push(v)}b.end=b.markers.length,r.push(b),o=u}for(PD(r,i),o=-1;++o<e.length;){let s=i.get(e[o]);if(s)return{attention:zD(e,s,a),index:o}}}function td(e,t){let n=e[t?0:e.length-1];if(!n||n.attention)return;let r=t?uc(n.value):io(n.value),i=ed(r.codePointAt(0));if(t)n.value=i+n.value.slice(r.length);else{let a=n.value.slice(0,n.value.length-
r.length),o=0;for(;a.charCodeAt(a.length-1-o)===92;)o++;o%2&&(a+="\\"),n.value=a+i}}function UD(e,t,n,r,i){for(let a of n.attention){let o=t.get(a)||a.sequences[0];for(let s of a.sequences){if(s===o)continue;
let l=new Map(t);l.set(a,s);let u=nd(e,l,r,i),c=Ek(u,r,i);if(!c||c.index>n.index)return{chosen:l,mistake:c,tokens:u}}}}function PD(e,t){let n=new Map;for(let r of e){let i=r.tokens[0].value.charAt(0),
a=n.get(i);a||(a=[],n.set(i,a));let o=r.close?a.length:0;for(;o--&&r.start<r.end;){let s=a[o],l=s.end-s.start,u=r.end-r.start;if(r.split?(s.close||r.open)&&u%3&&!((l+u)%3):l!==s.markers.length||l!==u)
continue;let c=r.split?l>1&&u>1?2:1:u,x=s.markers.slice(s.end-c,s.end),f=r.markers.slice(r.start,r.start+c),d=x[0],m=f[0];if(d===x[c-1]&&d.value.length===c&&m===f[c-1]&&m.value.length===c&&d.attention===
m.attention)t.delete(d),t.delete(m);else{let b=[...new Set([...x,...f])];for(let v of b){let p=t.get(v);p&&p.push(...b)}}s.end-=c,r.start+=c,s.start===s.end&&a.splice(o,1),o=a.length}r.open&&r.start<r.
end&&a.push(r)}}function BD(e,t,n){if(t.length===0)throw new Error("Cannot serialize `"+e+"` as attention without markers, expected one or more markers");if(n.length===0)throw new Error("Cannot serial\
ize `"+e+"` as attention without sizes, expected one or more sizes");for(let i of n)if(!Number.isSafeInteger(i)||i<1)throw new Error("Cannot serialize `"+e+"` as attention with `"+i+"` as size, expect\
ed positive integer");let r=[];for(let i of t){if(i.length!==1)throw new Error("Cannot serialize `"+e+"` as attention with `"+i+"` as marker, expected a single ascii character");if(!R0(i.charCodeAt(0)))
throw new Error("Cannot serialize `"+e+"` as attention with `"+i+"` as marker, expected ascii punctuation");for(let a of n)r.push(i.repeat(a))}return r}function HD(e,t,n){let r=t.indexStack,i=e.children||
[],a=[],o=-1,s=n.before;r.push(-1);let l=t.createTracker(n);for(;++o<i.length;){let u=i[o],c;if(r[r.length-1]=o,o+1<i.length){let d=t.handle.handlers[i[o+1].type];d&&d.peek&&(d=d.peek),c=d?uc(d(i[o+1],
e,t,{before:"",after:"",...l.current()})):""}else c=n.after;let x=a[a.length-1];typeof x=="string"&&(s==="\r"||s===`
`)&&u.type==="html"&&yk(u.value)!==7&&(a[a.length-1]=x.replace(/(\r?\n|\r)$/," "),s=" ",l=t.createTracker(n),l.move(Ks(a,n.before,n.after)));let f=t.handle.handlers[u.type];if(f&&f.attention){let d=cc(
u,f.attention,t,l);if(!d)continue;a.push(d),s=io(d.sequences[0])}else{let d=t.handle(u,e,t,{...l.current(),after:c,before:s});if(!d)continue;l.move(d),a.push(d),s=io(d)}}return r.pop(),a}function cc(e,t,n,r){
let{construct:i,markers:a,sizes:o}=t(e,n),s=BD(e.type,a,o),l=s[0],u=n.enter(i),c=n.createTracker(r.current());c.move(l);let x=HD(e,n,{...c.current(),before:l,after:l});if(u(),x.length!==0)return r.move(
l),r.move(Ks(x,l,l)),r.move(l),{children:x,sequences:s}}function vk(e,t,n,r){let i=nd(e,t,n,r),a=Ek(i,n,r);for(;a;){let o=UD(e,t,a,n,r);if(!o)return;t=o.chosen,i=o.tokens,a=o.mistake}return i}function wk(e,t,n,r){
let i=n,a=-1;for(;++a<e.length;){let o=e[a];if(typeof o=="string"){i="";continue}let s=a===e.length-1?r:"",l=o.sequences.find(function(u){let c=u.charAt(0);return c!==i.charAt(0)&&c!==s.charAt(0)||e.length===
1&&Sk.has(c)&&u.length>n.length})||o.sequences[0];l!==o.sequences[0]&&t.set(o,l),wk(o.children,t,l,l),i=l}}function nd(e,t,n,r){let i=[],a,o=io(n),s=-1;for(;++s<e.length;){let l=e[s];if(typeof l=="str\
ing"){let C={value:l,attention:void 0};a&&a===uc(l)&&td([C],!0),a=void 0,i.push(C),C.value&&(o=io(C.value));continue}let u=t.get(l)||l.sequences[0],c=u.charAt(0),x=e[s+1],f=o,d=uc(x===void 0?r:typeof x==
"string"?x:t.get(x)||x.sequences[0]),m=nd(l.children,t,u,u),b=m.length;for(;b&&m[b-1].value===`\\
`;)b--;let v=m.splice(b);if(v.length>0&&(d="\\"),m.length===0){i.push(...v),o=`
`;continue}let p=m[0].value,h=db(f.charCodeAt(f.length-1),p.charCodeAt(0),c);h.inside&&td(m,!0);let g=io(m[m.length-1].value),y=db(d.charCodeAt(0),g.charCodeAt(g.length-1),c);y.inside&&td(m,!1),h.outside&&
f!==`
`&&f!=="\r"&&td(i,!1),y.outside&&(a=d),i.push({value:u,attention:l},...m,{value:u,attention:l},...v),o=v.length>0?`
`:u.charAt(u.length-1)}return i}function Ks(e,t,n){let r=new Map;wk(e,r,t,n);let i=(r.size>0?vk(e,r,t,n):void 0)||vk(e,new Map,t,n)||nd(e,new Map,t,n),a="";for(let o of i)a+=o.value;return a}rd.attention=Mk;rd.peek=GD;function rd(e,t,n,r){let i=n.enter("phrasing"),a=cc(e,Mk,n,n.createTracker(r)),o=a?Ks([a],r.before,r.after):"";return i(),o}function Mk(e,t){return{construct:"emphasis",markers:bk(
t)==="*"?["*","_"]:["_","*"],sizes:[1]}}function GD(e,t,n){return n.options.emphasis||"*"}function Tk(e,t){let n=!1;return ii(e,function(r){if("value"in r&&/\r?\n|\r/.test(r.value)||r.type==="break")return n=!0,Tr}),!!((!e.depth||e.depth<3)&&ni(e)&&(t.options.setext||n))}function Ck(e,t,n,r){let i=Math.max(Math.min(6,e.depth||1),1),a=n.createTracker(r);if(Tk(e,n)){let x=n.enter("headingSetext"),f=n.enter("phrasing"),d=n.containerPhrasing(e,{...a.current(),before:`
`,after:`
`});return f(),x(),d+`
`+(i===1?"=":"-").repeat(d.length-(Math.max(d.lastIndexOf("\r"),d.lastIndexOf(`
`))+1))}let o="#".repeat(i),s=n.enter("headingAtx"),l=n.enter("phrasing");a.move(o+" ");let u=n.containerPhrasing(e,{before:"# ",after:`
`,...a.current()}),c=u.charCodeAt(0);return(c===9||c===32)&&(u=ed(c)+u.slice(1)),u=u?o+" "+u:o,n.options.closeAtx&&(u+=" "+o),l(),s(),u}mb.peek=FD;function mb(e){return e.value||""}function FD(){return"<"}pb.peek=jD;function pb(e,t,n,r){let i=Xs(n),a=i==='"'?"Quote":"Apostrophe",o=n.enter("image"),s=n.enter("label"),l=n.createTracker(r),u=l.move("![");return u+=l.move(n.safe(e.alt,{before:u,after:"]",...l.
current()})),u+=l.move("]("),s(),!e.url&&e.title||/^<|[\0- \u007F]/.test(e.url)?(s=n.enter("destinationLiteral"),u+=l.move("<"),u+=l.move(n.safe(e.url,{before:u,after:">",...l.current()})),u+=l.move("\
>")):(s=n.enter("destinationRaw"),u+=l.move(n.safe(e.url,{before:u,after:e.title?" ":")",...l.current()}))),s(),e.title&&(s=n.enter(`title${a}`),u+=l.move(" "+i),u+=l.move(n.safe(e.title,{before:u,after:i,
...l.current()})),u+=l.move(i),s()),u+=l.move(")"),o(),u}function jD(){return"!"}hb.peek=VD;function hb(e,t,n,r){let i=e.referenceType,a=n.enter("imageReference"),o=n.enter("label"),s=n.createTracker(r),l=s.move("!["),u=n.safe(e.alt,{before:l,after:"]",...s.current()});l+=s.move(u+
"]["),o();let c=n.stack;n.stack=c.filter(function(f){return f!=="phrasing"}),o=n.enter("reference");let x=n.safe(n.associationId(e),{before:l,after:"]",...s.current()});return o(),n.stack=c,a(),i==="f\
ull"||!u||u!==x?l+=s.move(x+"]"):i==="shortcut"?l=l.slice(0,-1):l+=s.move("]"),l}function VD(){return"!"}gb.peek=YD;function gb(e,t,n){let r=e.value||"",i="`",a=-1;for(;new RegExp("(^|[^`])"+i+"([^`]|$)").test(r);)i+="`";for(/[^\n\r ]/.test(r)&&(/^[\n\r ]/.test(r)&&/[\n\r ]$/.test(r)||/^`|`$/.test(r))&&(r=
" "+r+" ");++a<n.unsafe.length;){let o=n.unsafe[a],s=n.compilePattern(o);if(!o.atBreak)continue;let l;for(;l=s.exec(r);){let u=l.index;r.charCodeAt(u)===10&&r.charCodeAt(u-1)===13&&u--,r=r.slice(0,u)+
" "+r.slice(l.index+1)}}return i+r+i}function YD(){return"`"}function bb(e,t){let n=ni(e);return!!(!t.options.resourceLink&&e.url&&!e.title&&e.children&&e.children.length===1&&e.children[0].type==="text"&&(n===e.url||"mailto:"+n===e.url)&&/^[a-z][+\-.a-z]+:/i.test(
e.url)&&!/[\0- <>\u007F]/.test(e.url))}yb.peek=$D;function yb(e,t,n,r){let i=Xs(n),a=i==='"'?"Quote":"Apostrophe",o=n.createTracker(r);if(bb(e,n)){let m=n.stack;n.stack=m.filter(function(p){return p!=="phrasing"});let b=n.enter("autolink"),
v=o.move("<");return v+=o.move(n.containerPhrasing(e,{before:v,after:">",...o.current()})),v+=o.move(">"),b(),n.stack=m,v}let s=n.enter("link"),l=n.enter("label"),u=o.move("["),c=n.containerPhrasing(e,
{before:u,after:"](",...o.current()});u+=o.move(c),l(),u+=o.move("](");let x=/^<|[\0- \u007F]/.test(e.url),f=r.before.charAt(r.before.length-1),d=e.title||void 0;if(!d&&!x&&(f===`
`||f==="\r")){let m=0;for(;m<c.length&&c.charCodeAt(m)!==93;)m+=c.charCodeAt(m)===92?2:1;c.charCodeAt(m+1)===58&&(d="")}return!e.url&&typeof d=="string"||x?(l=n.enter("destinationLiteral"),u+=o.move("\
<"),u+=o.move(n.safe(e.url,{before:u,after:">",...o.current()})),u+=o.move(">")):(l=n.enter("destinationRaw"),u+=o.move(n.safe(e.url,{before:u,after:typeof d=="string"?" ":")",...o.current()}))),l(),typeof d==
"string"&&(l=n.enter(`title${a}`),u+=o.move(" "+i),u+=o.move(n.safe(d,{before:u,after:i,...o.current()})),u+=o.move(i),l()),u+=o.move(")"),s(),u}function $D(e,t,n){return bb(e,n)?"<":"["}vb.peek=XD;function vb(e,t,n,r){let i=e.referenceType,a=n.enter("linkReference"),o=n.enter("label"),s=n.createTracker(r),l=s.move("["),u=n.containerPhrasing(e,{before:l,after:"]",...s.current()});l+=s.
move(u+"]["),o();let c=n.stack;n.stack=c.filter(function(f){return f!=="phrasing"}),o=n.enter("reference");let x=n.safe(n.associationId(e),{before:l,after:"]",...s.current()});return o(),n.stack=c,a(),
i==="full"||!u||u!==x?l+=s.move(x+"]"):i==="shortcut"?l=l.slice(0,-1):l+=s.move("]"),l}function XD(){return"["}function Qs(e){let t=e.options.bullet||"*";if(t!=="*"&&t!=="+"&&t!=="-")throw new Error("Cannot serialize items with `"+t+"` for `options.bullet`, expected `*`, `+`, or `-`");return t}function kk(e){let t=Qs(e),n=e.options.bulletOther;if(!n)return t==="*"?"-":"*";if(n!=="*"&&n!=="+"&&n!=="-")throw new Error("Cannot serialize items with `"+n+"` for `options.bulletOther`, expected `*\
`, `+`, or `-`");if(n===t)throw new Error("Expected `bullet` (`"+t+"`) and `bulletOther` (`"+n+"`) to be different");return n}function Nk(e){let t=e.options.bulletOrdered||".";if(t!=="."&&t!==")")throw new Error("Cannot serialize items with `"+t+"` for `options.bulletOrdered`, expected `.` or `)`");return t}function id(e){let t=e.options.rule||"*";if(t!=="*"&&t!=="-"&&t!=="_")throw new Error("Cannot serialize rules with `"+t+"` for `options.rule`, expected `*`, `-`, or `_`");return t}function _k(e,t,n,r){let i=n.enter("list"),a=n.bulletCurrent,o=e.ordered?Nk(n):Qs(n),s=e.ordered?o==="."?")":".":kk(n),l=t&&n.bulletLastUsed?o===n.bulletLastUsed:!1;if(!e.ordered){let c=e.children?e.children[0]:
void 0;if((o==="*"||o==="-")&&c&&(!c.children||!c.children[0])&&n.stack[n.stack.length-1]==="list"&&n.stack[n.stack.length-2]==="listItem"&&n.stack[n.stack.length-3]==="list"&&n.stack[n.stack.length-4]===
"listItem"&&n.indexStack[n.indexStack.length-1]===0&&n.indexStack[n.indexStack.length-2]===0&&n.indexStack[n.indexStack.length-3]===0&&(l=!0),id(n)===o&&c){let x=-1;for(;++x<e.children.length;){let f=e.
children[x];if(f&&f.type==="listItem"&&f.children&&f.children[0]&&f.children[0].type==="thematicBreak"){l=!0;break}}}}l&&(o=s),n.bulletCurrent=o;let u=n.containerFlow(e,r);return n.bulletLastUsed=o,n.
bulletCurrent=a,i(),u}function Rk(e){let t=e.options.listItemIndent||"one";if(t!=="tab"&&t!=="one"&&t!=="mixed")throw new Error("Cannot serialize items with `"+t+"` for `options.listItemIndent`, expected `tab`, `one`, or `\
mixed`");return t}function Ak(e,t,n,r){let i=Rk(n),a=n.bulletCurrent||Qs(n);t&&t.type==="list"&&t.ordered&&(a=(typeof t.start=="number"&&t.start>-1?t.start:1)+(n.options.incrementListMarker===!1?0:t.children.indexOf(e))+
a);let o=a.length+1;(i==="tab"||i==="mixed"&&(t&&t.type==="list"&&t.spread||e.spread))&&(o=Math.ceil(o/4)*4);let s=n.createTracker(r);s.move(a+" ".repeat(o-a.length)),s.shift(o);let l=n.enter("listIte\
m"),u=n.indentLines(n.containerFlow(e,s.current()),c);return l(),u;function c(x,f,d){return f?(d?"":" ".repeat(o))+x:(d?a:a+" ".repeat(o-a.length))+x}}function Ok(e,t,n,r){let i=n.enter("paragraph"),a=n.enter("phrasing"),o=n.containerPhrasing(e,r);return a(),i(),o}function qk(e,t,n,r){if(!e.children.some(function(s){return xb(s)}))return n.containerFlow(e,r);let a=n.enter("phrasing"),o=n.containerPhrasing(e,r);return a(),o}function Lk(e){let t=e.options.strong||"*";if(t!=="*"&&t!=="_")throw new Error("Cannot serialize strong with `"+t+"` for `options.strong`, expected `*`, or `_`");return t}ad.attention=Dk;ad.peek=KD;function ad(e,t,n,r){let i=n.enter("phrasing"),a=cc(e,Dk,n,n.createTracker(r)),o=a?Ks([a],r.before,r.after):"";return i(),o}function Dk(e,t){return{construct:"strong",markers:Lk(
t)==="*"?["*","_"]:["_","*"],sizes:[2]}}function KD(e,t,n){return n.options.strong||"*"}function Ik(e,t,n,r){let i=t?t.children:[],a=n.indexStack[n.indexStack.length-1];return n.safe(e.value,{...r,afterNode:i[a+1],beforeNode:i[a-1]})}function zk(e){let t=e.options.ruleRepetition||3;if(t<3)throw new Error("Cannot serialize rules with repetition `"+t+"` for `options.ruleRepetition`, expected `3` or more");return t}function Uk(e,t,n){let r=(id(n)+(n.options.ruleSpaces?" ":"")).repeat(zk(n));return n.options.ruleSpaces?r.slice(0,-1):r}var Zs={blockquote:ck,break:fb,code:hk,definition:gk,emphasis:rd,hardBreak:fb,heading:Ck,html:mb,image:pb,imageReference:hb,inlineCode:gb,link:yb,linkReference:vb,list:_k,listItem:Ak,paragraph:Ok,root:qk,
strong:ad,text:Ik,thematicBreak:Uk};function Eb(){return{enter:{table:QD,tableData:Pk,tableHeader:Pk,tableRow:JD},exit:{codeText:WD,table:ZD,tableData:Sb,tableHeader:Sb,tableRow:Sb}}}function QD(e){let t=e._align;this.enter({type:"table",
align:t.map(function(n){return n==="none"?null:n}),children:[],position:void 0},e),this.data.inTable=!0}function ZD(e){this.exit(e),this.data.inTable=void 0}function JD(e){this.enter({type:"tableRow",
children:[],position:void 0},e)}function Sb(e){this.exit(e)}function Pk(e){this.enter({type:"tableCell",children:[],position:void 0},e)}function WD(e){let t=this.resume();this.data.inTable&&(t=t.replace(
/\\([\\|])/g,e5));let n=this.stack[this.stack.length-1];n.type,n.value=t,this.exit(e)}function e5(e,t){return t==="|"?t:e}function wb(e){let t=e||{},{tableCellPadding:n,tablePipeAlign:r,stringLength:i}=t,
a=n?" ":"|";return{handlers:{inlineCode:f,table:o,tableCell:l,tableRow:s},join:[t5],unsafe:[{character:"\r",inConstruct:"tableCell"},{character:`
`,inConstruct:"tableCell"},{atBreak:!0,character:"|",after:"[	 :-]"},{character:"|",inConstruct:"tableCell"},{atBreak:!0,character:":",after:"-"},{atBreak:!0,character:"-",after:"[:|-]"}]};function o(d,m,b,v){
let p=c(d,b,v),h=p[0];if(h){let g=d.align?d.align.length:0,y=-1;if(!g)for(;++y<p.length;)p[y].length>g&&(g=p[y].length);for(;h.length<g;)h.push("")}return u(p,d.align)}function s(d,m,b,v){let p=x(d,b,
v),h=u([p]);return h.slice(0,h.indexOf(`
`))}function l(d,m,b,v){let p=b.enter("tableCell"),h=b.enter("phrasing"),g=b.containerPhrasing(d,{...v,before:a,after:a});return h(),p(),g}function u(d,m){return uk(d,{align:m,alignDelimiters:r,fillRows:!1,
padding:n,stringLength:i})}function c(d,m,b){let{children:v}=d,p=-1,h=[],g=m.enter("table");for(;++p<v.length;)h[p]=x(v[p],m,b);return g(),h}function x(d,m,b){let{children:v}=d,p=-1,h=[],g=m.enter("ta\
bleRow");for(;++p<v.length;)h[p]=l(v[p],d,m,b);return g(),h}function f(d,m,b){let v=Zs.inlineCode(d,m,b);if(!b.stack.includes("tableCell"))return v;let p=[],h=0,g=v.indexOf("|");for(;g!==-1;){let y=g;
for(;y>h&&v.charCodeAt(y-1)===92;)y--;p.push(v.slice(h,g)),(g-y)%2===0&&p.push("\\"),h=g,g=v.indexOf("|",g+1)}return p.push(v.slice(h)),p.join("")}}function t5(e,t,n,r){if(e.type==="table"&&n.type==="\
listItem"&&n.spread===!1&&(t.type==="definition"||t.type==="heading"&&n5(t,r)||t.type==="paragraph"||t.type==="table"))return 1}function n5(e,t){let n=!1;return ii(e,function(r){if(r.type==="break"||"\
value"in r&&/\r?\n|\r/.test(r.value))return n=!0,Tr}),!!((!e.depth||e.depth<3)&&ni(e)&&(t.options.setext||n))}function Mb(){return{exit:{taskListCheckValueChecked:Bk,taskListCheckValueUnchecked:Bk,paragraph:r5}}}function Tb(){return{handlers:{paragraph:i5},join:[a5]}}function Bk(e){let t=this.stack[this.stack.
length-2];t.type,t.checked=e.type==="taskListCheckValueChecked"}function r5(e){let t=this.stack[this.stack.length-2];if(t&&t.type==="listItem"&&typeof t.checked=="boolean"){let n=this.stack[this.stack.
length-1];n.type;let r=n.children[0];if(r&&r.type==="text"){let i=t.children,a=-1,o;for(;++a<i.length;){let s=i[a];if(s.type==="paragraph"){o=s;break}}o===n&&(r.value=r.value.slice(1),r.value.length===
0?n.children.shift():n.position&&r.position&&typeof r.position.start.offset=="number"&&(r.position.start.column++,r.position.start.offset++,n.position.start={...r.position.start}))}}this.exit(e)}function i5(e,t,n,r){
if(!t||t.type!=="listItem"||Hk(t)!==e)return Zs.paragraph(e,t,n,r);let i="["+(t.checked?"x":" ")+"] ",a=n.createTracker(r);a.move(i);let o=Zs.paragraph(e.children.length>0?e:{type:"paragraph",children:[
{type:"text",value:" "}]},t,n,{...r,...a.current()});return i+o}function a5(e,t,n){if(!(e.type==="definition"&&n.type==="listItem"))return;let r=Hk(n);if(r&&n.children.indexOf(e)<n.children.indexOf(r))
return 0}function Hk(e){if(typeof e.checked=="boolean")for(let t of e.children){if(t.type==="paragraph")return t;if(t.type!=="definition")return}}function Cb(){return[ib(),ob(),lb(),Eb(),Mb()]}function kb(e){return{extensions:[ab(),sb(e),ub(),wb(e),Tb()]}}var o5={tokenize:x5,partial:!0},Gk={tokenize:f5,partial:!0},Fk={tokenize:d5,partial:!0},jk={tokenize:m5,partial:!0},s5={tokenize:p5,partial:!0},Vk={name:"wwwAutolink",tokenize:u5,previous:$k},Yk={name:"\
protocolAutolink",tokenize:c5,previous:Xk},ai={name:"emailAutolink",tokenize:l5,previous:Kk},Cr={};function _b(){return{text:Cr}}var ao=48;for(;ao<123;)Cr[ao]=ai,ao++,ao===58?ao=65:ao===91&&(ao=97);Cr[43]=
ai;Cr[45]=ai;Cr[46]=ai;Cr[95]=ai;Cr[72]=[ai,Yk];Cr[104]=[ai,Yk];Cr[87]=[ai,Vk];Cr[119]=[ai,Vk];function l5(e,t,n){let r=this,i,a;return o;function o(x){return!Nb(x)||!Kk.call(r,r.previous)||Rb(r.events)?
n(x):(e.enter("literalAutolink"),e.enter("literalAutolinkEmail"),s(x))}function s(x){return Nb(x)?(e.consume(x),s):x===64?(e.consume(x),l):n(x)}function l(x){return x===46?e.check(s5,c,u)(x):x===45||x===
95||ze(x)?(a=!0,e.consume(x),l):c(x)}function u(x){return e.consume(x),i=!0,l}function c(x){return a&&i&&Fe(r.previous)?(e.exit("literalAutolinkEmail"),e.exit("literalAutolink"),t(x)):n(x)}}function u5(e,t,n){
let r=this;return i;function i(o){return o!==87&&o!==119||!$k.call(r,r.previous)||Rb(r.events)?n(o):(e.enter("literalAutolink"),e.enter("literalAutolinkWww"),e.check(o5,e.attempt(Gk,e.attempt(Fk,a),n),
n)(o))}function a(o){return e.exit("literalAutolinkWww"),e.exit("literalAutolink"),t(o)}}function c5(e,t,n){let r=this,i="",a=!1;return o;function o(x){return(x===72||x===104)&&Xk.call(r,r.previous)&&
!Rb(r.events)?(e.enter("literalAutolink"),e.enter("literalAutolinkHttp"),i+=String.fromCodePoint(x),e.consume(x),s):n(x)}function s(x){if(Fe(x)&&i.length<5)return i+=String.fromCodePoint(x),e.consume(
x),s;if(x===58){let f=i.toLowerCase();if(f==="http"||f==="https")return e.consume(x),l}return n(x)}function l(x){return x===47?(e.consume(x),a?u:(a=!0,l)):n(x)}function u(x){return x===null||Za(x)||ie(
x)||wr(x)||Wi(x)?n(x):e.attempt(Gk,e.attempt(Fk,c),n)(x)}function c(x){return e.exit("literalAutolinkHttp"),e.exit("literalAutolink"),t(x)}}function x5(e,t,n){let r=0;return i;function i(o){return(o===
87||o===119)&&r<3?(r++,e.consume(o),i):o===46&&r===3?(e.consume(o),a):n(o)}function a(o){return o===null?n(o):t(o)}}function f5(e,t,n){let r,i,a;return o;function o(u){return u===46||u===95?e.check(jk,
l,s)(u):u===null||ie(u)||wr(u)||u!==45&&Wi(u)?l(u):(a=!0,e.consume(u),o)}function s(u){return u===95?r=!0:(i=r,r=void 0),e.consume(u),o}function l(u){return i||r||!a?n(u):t(u)}}function d5(e,t){let n=0,
r=0;return i;function i(o){return o===40?(n++,e.consume(o),i):o===41&&r<n?a(o):o===33||o===34||o===38||o===39||o===41||o===42||o===44||o===46||o===58||o===59||o===60||o===63||o===93||o===95||o===126?e.
check(jk,t,a)(o):o===null||ie(o)||wr(o)?t(o):(e.consume(o),i)}function a(o){return o===41&&r++,e.consume(o),i}}function m5(e,t,n){return r;function r(s){return s===33||s===34||s===39||s===41||s===42||
s===44||s===46||s===58||s===59||s===63||s===95||s===126?(e.consume(s),r):s===38?(e.consume(s),a):s===93?(e.consume(s),i):s===60||s===null||ie(s)||wr(s)?t(s):n(s)}function i(s){return s===null||s===40||
s===91||ie(s)||wr(s)?t(s):r(s)}function a(s){return Fe(s)?o(s):n(s)}function o(s){return s===59?(e.consume(s),r):Fe(s)?(e.consume(s),o):n(s)}}function p5(e,t,n){return r;function r(a){return e.consume(
a),i}function i(a){return ze(a)?n(a):t(a)}}function $k(e){return e===null||e===40||e===42||e===95||e===91||e===93||e===126||ie(e)}function Xk(e){return!Fe(e)}function Kk(e){return!(e===47||Nb(e))}function Nb(e){
return e===43||e===45||e===46||e===95||ze(e)}function Rb(e){let t=e.length,n=!1;for(;t--;){let r=e[t][1];if((r.type==="labelLink"||r.type==="labelImage")&&!r._balanced){n=!0;break}if(r._gfmAutolinkLiteralWalkedInto){
n=!1;break}}return e.length>0&&!n&&(e[e.length-1][1]._gfmAutolinkLiteralWalkedInto=!0),n}var h5={tokenize:w5,partial:!0};function Ab(){return{document:{91:{name:"gfmFootnoteDefinition",tokenize:v5,continuation:{tokenize:S5},exit:E5}},text:{91:{name:"gfmFootnoteCall",tokenize:y5},93:{name:"\
gfmPotentialFootnoteCall",add:"after",tokenize:g5,resolveTo:b5}}}}function g5(e,t,n){let r=this,i=r.events.length,a=r.parser.gfmFootnotes||(r.parser.gfmFootnotes=[]),o;for(;i--;){let l=r.events[i][1];
if(l.type==="labelImage"){o=l;break}if(l.type==="gfmFootnoteCall"||l.type==="labelLink"||l.type==="label"||l.type==="image"||l.type==="link")break}return s;function s(l){if(!o||!o._balanced)return n(l);
let u=Nt(r.sliceSerialize({start:o.end,end:r.now()}));return u.codePointAt(0)!==94||!a.includes(u.slice(1))?n(l):(e.enter("gfmFootnoteCallLabelMarker"),e.consume(l),e.exit("gfmFootnoteCallLabelMarker"),
t(l))}}function b5(e,t){let n=e.length,r;for(;n--;)if(e[n][1].type==="labelImage"&&e[n][0]==="enter"){r=e[n][1];break}e[n+1][1].type="data",e[n+3][1].type="gfmFootnoteCallLabelMarker";let i={type:"gfm\
FootnoteCall",start:Object.assign({},e[n+3][1].start),end:Object.assign({},e[e.length-1][1].end)},a={type:"gfmFootnoteCallMarker",start:Object.assign({},e[n+3][1].end),end:Object.assign({},e[n+3][1].end)};
a.end.column++,a.end.offset++,a.end._bufferIndex++;let o={type:"gfmFootnoteCallString",start:Object.assign({},a.end),end:Object.assign({},e[e.length-1][1].start)},s={type:"chunkString",contentType:"st\
ring",start:Object.assign({},o.start),end:Object.assign({},o.end)},l=[e[n+1],e[n+2],["enter",i,t],e[n+3],e[n+4],["enter",a,t],["exit",a,t],["enter",o,t],["enter",s,t],["exit",s,t],["exit",o,t],e[e.length-
2],e[e.length-1],["exit",i,t]];return e.splice(n,e.length-n+1,...l),e}function y5(e,t,n){let r=this,i=r.parser.gfmFootnotes||(r.parser.gfmFootnotes=[]),a=0,o;return s;function s(x){return e.enter("gfm\
FootnoteCall"),e.enter("gfmFootnoteCallLabelMarker"),e.consume(x),e.exit("gfmFootnoteCallLabelMarker"),l}function l(x){return x!==94?n(x):(e.enter("gfmFootnoteCallMarker"),e.consume(x),e.exit("gfmFoot\
noteCallMarker"),e.enter("gfmFootnoteCallString"),e.enter("chunkString").contentType="string",u)}function u(x){if(a>999||x===93&&!o||x===null||x===91||ie(x))return n(x);if(x===93){e.exit("chunkString");
let f=e.exit("gfmFootnoteCallString");return i.includes(Nt(r.sliceSerialize(f)))?(e.enter("gfmFootnoteCallLabelMarker"),e.consume(x),e.exit("gfmFootnoteCallLabelMarker"),e.exit("gfmFootnoteCall"),t):n(
x)}return ie(x)||(o=!0),a++,e.consume(x),x===92?c:u}function c(x){return x===91||x===92||x===93?(e.consume(x),a++,u):u(x)}}function v5(e,t,n){let r=this,i=r.parser.gfmFootnotes||(r.parser.gfmFootnotes=
[]),a,o=0,s;return l;function l(m){return e.enter("gfmFootnoteDefinition")._container=!0,e.enter("gfmFootnoteDefinitionLabel"),e.enter("gfmFootnoteDefinitionLabelMarker"),e.consume(m),e.exit("gfmFootn\
oteDefinitionLabelMarker"),u}function u(m){return m===94?(e.enter("gfmFootnoteDefinitionMarker"),e.consume(m),e.exit("gfmFootnoteDefinitionMarker"),e.enter("gfmFootnoteDefinitionLabelString"),e.enter(
"chunkString").contentType="string",c):n(m)}function c(m){if(o>999||m===93&&!s||m===null||m===91||ie(m))return n(m);if(m===93){e.exit("chunkString");let b=e.exit("gfmFootnoteDefinitionLabelString");return a=
Nt(r.sliceSerialize(b)),e.enter("gfmFootnoteDefinitionLabelMarker"),e.consume(m),e.exit("gfmFootnoteDefinitionLabelMarker"),e.exit("gfmFootnoteDefinitionLabel"),f}return ie(m)||(s=!0),o++,e.consume(m),
m===92?x:c}function x(m){return m===91||m===92||m===93?(e.consume(m),o++,c):c(m)}function f(m){return m===58?(e.enter("definitionMarker"),e.consume(m),e.exit("definitionMarker"),i.includes(a)||i.push(
a),F(e,d,"gfmFootnoteDefinitionWhitespace")):n(m)}function d(m){return t(m)}}function S5(e,t,n){return e.check(Mr,t,e.attempt(h5,t,n))}function E5(e){e.exit("gfmFootnoteDefinition")}function w5(e,t,n){
let r=this;return F(e,i,"gfmFootnoteDefinitionIndent",5);function i(a){let o=r.events[r.events.length-1];return o&&o[1].type==="gfmFootnoteDefinitionIndent"&&o[2].sliceSerialize(o[1],!0).length===4?t(
a):n(a)}}function Ob(e){let n=(e||{}).singleTilde,r={name:"strikethrough",tokenize:a,resolveAll:i};return n==null&&(n=!0),{text:{126:r},insideSpan:{null:[r]},attentionMarkers:{null:[126]}};function i(o,s){let l=-1;
for(;++l<o.length;)if(o[l][0]==="enter"&&o[l][1].type==="strikethroughSequenceTemporary"&&o[l][1]._close){let u=l;for(;u--;)if(o[u][0]==="exit"&&o[u][1].type==="strikethroughSequenceTemporary"&&o[u][1].
_open&&o[l][1].end.offset-o[l][1].start.offset===o[u][1].end.offset-o[u][1].start.offset){o[l][1].type="strikethroughSequence",o[u][1].type="strikethroughSequence";let c={type:"strikethrough",start:Object.
assign({},o[u][1].start),end:Object.assign({},o[l][1].end)},x={type:"strikethroughText",start:Object.assign({},o[u][1].end),end:Object.assign({},o[l][1].start)},f=[["enter",c,s],["enter",o[u][1],s],["\
exit",o[u][1],s],["enter",x,s]],d=s.parser.constructs.insideSpan.null;d&&st(f,f.length,0,ta(d,o.slice(u+1,l),s)),st(f,f.length,0,[["exit",x,s],["enter",o[l][1],s],["exit",o[l][1],s],["exit",c,s]]),st(
o,u-1,l-u+3,f),l=u+f.length-2;break}}for(l=-1;++l<o.length;)o[l][1].type==="strikethroughSequenceTemporary"&&(o[l][1].type="data");return o}function a(o,s,l){let u=this.previous,c=this.events,x=0;return f;
function f(m){return u===126&&c[c.length-1][1].type!=="characterEscape"?l(m):(o.enter("strikethroughSequenceTemporary"),d(m))}function d(m){let b=Ln(u);if(m===126)return x>1?l(m):(o.consume(m),x++,d);
if(x<2&&!n)return l(m);let v=o.exit("strikethroughSequenceTemporary"),p=Ln(m);return v._open=!p||p===2&&!!b,v._close=!b||b===2&&!!p,s(m)}}}var od=class{constructor(){this.map=[],this.index=new Map}add(t,n,r){M5(this,t,n,r)}consume(t){if(this.map.sort(function(a,o){return a[0]-o[0]}),this.map.length===0)return;let n=this.map.length,r=[];for(;n>
0;)n-=1,r.push(t.slice(this.map[n][0]+this.map[n][1]),this.map[n][2]),t.length=this.map[n][0];r.push(t.slice()),t.length=0;let i=r.pop();for(;i;){for(let a of i)t.push(a);i=r.pop()}this.map.length=0,this.
index.clear()}};function M5(e,t,n,r){if(n===0&&r.length===0)return;let i=e.index.get(t);if(i){i[1]+=n,i[2].push(...r);return}let a=[t,n,r];e.map.push(a),e.index.set(t,a)}function Qk(e,t){let n=!1,r=[];for(;t<e.length;){let i=e[t];if(n){if(i[0]==="enter")i[1].type==="tableContent"&&r.push(e[t+1][1].type==="tableDelimiterMarker"?"left":"none");else if(i[1].type==="table\
Content"){if(e[t-1][1].type==="tableDelimiterMarker"){let a=r.length-1;r[a]=r[a]==="left"?"center":"right"}}else if(i[1].type==="tableDelimiterRow")break}else i[0]==="enter"&&i[1].type==="tableDelimit\
erRow"&&(n=!0);t+=1}return r}function qb(){return{flow:{null:{name:"table",tokenize:T5,resolveAll:C5}}}}function T5(e,t,n){let r=this,i=0,a=0,o;return s;function s(w){let B=r.events.length-1;for(;B>-1;){let{type:I}=r.events[B][1];
if(I==="lineEnding"||I==="linePrefix")B--;else break}let J=B>-1?r.events[B][1].type:null,q=J==="tableHead"||J==="tableRow"?M:l;return q===M&&r.parser.lazy[r.now().line]?n(w):q(w)}function l(w){return e.
enter("tableHead"),e.enter("tableRow"),u(w)}function u(w){return w===124||(o=!0,a+=1),c(w)}function c(w){return w===null?n(w):z(w)?a>1?(a=0,r.interrupt=!0,e.exit("tableRow"),e.enter("lineEnding"),e.consume(
w),e.exit("lineEnding"),d):n(w):G(w)?F(e,c,"whitespace")(w):(a+=1,o&&(o=!1,i+=1),w===124?(e.enter("tableCellDivider"),e.consume(w),e.exit("tableCellDivider"),o=!0,c):(e.enter("data"),x(w)))}function x(w){
return w===null||w===124||ie(w)?(e.exit("data"),c(w)):(e.consume(w),w===92?f:x)}function f(w){return w===92||w===124?(e.consume(w),x):x(w)}function d(w){return r.interrupt=!1,r.parser.lazy[r.now().line]?
n(w):(e.enter("tableDelimiterRow"),o=!1,G(w)?F(e,m,"linePrefix",r.parser.constructs.disable.null.includes("codeIndented")?void 0:4)(w):m(w))}function m(w){return w===45||w===58?v(w):w===124?(o=!0,e.enter(
"tableCellDivider"),e.consume(w),e.exit("tableCellDivider"),b):C(w)}function b(w){return G(w)?F(e,v,"whitespace")(w):v(w)}function v(w){return w===58?(a+=1,o=!0,e.enter("tableDelimiterMarker"),e.consume(
w),e.exit("tableDelimiterMarker"),p):w===45?(a+=1,p(w)):w===null||z(w)?y(w):C(w)}function p(w){return w===45?(e.enter("tableDelimiterFiller"),h(w)):C(w)}function h(w){return w===45?(e.consume(w),h):w===
58?(o=!0,e.exit("tableDelimiterFiller"),e.enter("tableDelimiterMarker"),e.consume(w),e.exit("tableDelimiterMarker"),g):(e.exit("tableDelimiterFiller"),g(w))}function g(w){return G(w)?F(e,y,"whitespace")(
w):y(w)}function y(w){return w===124?m(w):w===null||z(w)?!o||i!==a?C(w):(e.exit("tableDelimiterRow"),e.exit("tableHead"),t(w)):C(w)}function C(w){return n(w)}function M(w){return e.enter("tableRow"),N(
w)}function N(w){return w===124?(e.enter("tableCellDivider"),e.consume(w),e.exit("tableCellDivider"),N):w===null||z(w)?(e.exit("tableRow"),t(w)):G(w)?F(e,N,"whitespace")(w):(e.enter("data"),R(w))}function R(w){
return w===null||w===124||ie(w)?(e.exit("data"),N(w)):(e.consume(w),w===92?D:R)}function D(w){return w===92||w===124?(e.consume(w),R):R(w)}}function C5(e,t){let n=-1,r=!0,i=0,a=[0,0,0,0],o=[0,0,0,0],s=!1,
l=0,u,c,x,f=new od;for(;++n<e.length;){let d=e[n],m=d[1];d[0]==="enter"?m.type==="tableHead"?(s=!1,l!==0&&(Zk(f,t,l,u,c),c=void 0,l=0),u={type:"table",start:Object.assign({},m.start),end:Object.assign(
{},m.end)},f.add(n,0,[["enter",u,t]])):m.type==="tableRow"||m.type==="tableDelimiterRow"?(r=!0,x=void 0,a=[0,0,0,0],o=[0,n+1,0,0],s&&(s=!1,c={type:"tableBody",start:Object.assign({},m.start),end:Object.
assign({},m.end)},f.add(n,0,[["enter",c,t]])),i=m.type==="tableDelimiterRow"?2:c?3:1):i&&(m.type==="data"||m.type==="tableDelimiterMarker"||m.type==="tableDelimiterFiller")?(r=!1,o[2]===0&&(a[1]!==0&&
(o[0]=o[1],x=sd(f,t,a,i,void 0,x),a=[0,0,0,0]),o[2]=n)):m.type==="tableCellDivider"&&(r?r=!1:(a[1]!==0&&(o[0]=o[1],x=sd(f,t,a,i,void 0,x)),a=o,o=[a[1],n,0,0])):m.type==="tableHead"?(s=!0,l=n):m.type===
"tableRow"||m.type==="tableDelimiterRow"?(l=n,a[1]!==0?(o[0]=o[1],x=sd(f,t,a,i,n,x)):o[1]!==0&&(x=sd(f,t,o,i,n,x)),i=0):i&&(m.type==="data"||m.type==="tableDelimiterMarker"||m.type==="tableDelimiterFi\
ller")&&(o[3]=n)}for(l!==0&&Zk(f,t,l,u,c),f.consume(t.events),n=-1;++n<t.events.length;){let d=t.events[n];d[0]==="enter"&&d[1].type==="table"&&(d[1]._align=Qk(t.events,n))}return e}function sd(e,t,n,r,i,a){
let o=r===1?"tableHeader":r===2?"tableDelimiter":"tableData",s="tableContent";n[0]!==0&&(a.end=Object.assign({},Js(t.events,n[0])),e.add(n[0],0,[["exit",a,t]]));let l=Js(t.events,n[1]);if(a={type:o,start:Object.
assign({},l),end:Object.assign({},l)},e.add(n[1],0,[["enter",a,t]]),n[2]!==0){let u=Js(t.events,n[2]),c=Js(t.events,n[3]),x={type:s,start:Object.assign({},u),end:Object.assign({},c)};if(e.add(n[2],0,[
["enter",x,t]]),r!==2){let f=t.events[n[2]],d=t.events[n[3]];if(f[1].end=Object.assign({},d[1].end),f[1].type="chunkText",f[1].contentType="text",n[3]>n[2]+1){let m=n[2]+1,b=n[3]-n[2]-1;e.add(m,b,[])}}
e.add(n[3]+1,0,[["exit",x,t]])}return i!==void 0&&(a.end=Object.assign({},Js(t.events,i)),e.add(i,0,[["exit",a,t]]),a=void 0),a}function Zk(e,t,n,r,i){let a=[],o=Js(t.events,n);i&&(i.end=Object.assign(
{},o),a.push(["exit",i,t])),r.end=Object.assign({},o),a.push(["exit",r,t]),e.add(n+1,0,a)}function Js(e,t){let n=e[t],r=n[0]==="enter"?"start":"end";return n[1][r]}var k5={name:"tasklistCheck",tokenize:N5};function Lb(){return{text:{91:k5}}}function N5(e,t,n){let r=this;return i;function i(l){return r.previous!==null||!r._gfmTasklistFirstContentOfListItem?n(l):(e.
enter("taskListCheck"),e.enter("taskListCheckMarker"),e.consume(l),e.exit("taskListCheckMarker"),a)}function a(l){return ie(l)?(e.enter("taskListCheckValueUnchecked"),e.consume(l),e.exit("taskListChec\
kValueUnchecked"),o):l===88||l===120?(e.enter("taskListCheckValueChecked"),e.consume(l),e.exit("taskListCheckValueChecked"),o):n(l)}function o(l){return l===93?(e.enter("taskListCheckMarker"),e.consume(
l),e.exit("taskListCheckMarker"),e.exit("taskListCheck"),s):n(l)}function s(l){return z(l)?t(l):G(l)?e.check({tokenize:_5},t,n)(l):n(l)}}function _5(e,t,n){return F(e,r,"whitespace");function r(i){return i===
null?n(i):t(i)}}function Jk(e){return N0([_b(),Ab(),Ob(e),qb(),Lb()])}var R5={};function ld(e){let t=this,n=e||R5,r=t.data(),i=r.micromarkExtensions||(r.micromarkExtensions=[]),a=r.fromMarkdownExtensions||(r.fromMarkdownExtensions=[]),o=r.toMarkdownExtensions||(r.toMarkdownExtensions=
[]);i.push(Jk(n)),a.push(Cb()),o.push(kb(n))}var kr=A(P(),1),A5=[ld,W0],O5={a:Ki,img:({src:e,alt:t})=>(0,kr.jsx)(Ki,{href:e,children:t||e}),input:({checked:e})=>e?"\u2611":"\u2610",pre:({children:e})=>(0,kr.jsx)("pre",{dir:"ltr",tabIndex:0,children:e}),
table:({children:e})=>(0,kr.jsx)("table",{tabIndex:0,children:e})};function q5(e){let t=(i,a)=>i.match(a)?.length??0,n=e.split(/\n[ \t]*\n/).reduce((i,a)=>i+t(a,/[*~[\]<|\n]|(?<![a-z\d])_|_(?![a-z\d])/gi)**
2,0),r=e.match(/^(?:[ \t]*(?:>|[-+*](?=\s)|\d+[.)](?=\s)))+/gm)??[];return n>1200**2||t(r.join(""),/[>*+.)-]/g)>1200||/[!-~]{2000}/.test(e)}var L5=(0,Ws.memo)(function({text:t}){return q5(t)?(0,kr.jsx)(
Qi,{text:t}):(0,kr.jsx)($i,{version:t,fallback:(0,kr.jsx)(Qi,{text:t}),children:(0,kr.jsx)(Zg,{remarkPlugins:A5,components:O5,children:t})})});function Wk({text:e,streaming:t}){let[n,r]=(0,Ws.useState)(
e),i=Pe(()=>r(e)),a=t&&n!==e;return(0,Ws.useEffect)(()=>{if(!a)return;let o=setTimeout(i,30+n.length/50);return()=>clearTimeout(o)},[a,n,i]),(0,kr.jsx)("div",{className:"qr-markdown",dir:"auto","aria-\
busy":t,children:(0,kr.jsx)(L5,{text:t?n:e})})}var rN=A(V(),1);var eN=A(V(),1);var gn=A(P(),1);function tN({conversation:e,message:t,focused:n,onOpenThread:r}){let{strings:i,reactions:a}=te(),{user:o,report:s}=Z(),l=Ha(e,t),[u,c]=(0,eN.useState)(!1),x=n?0:-1,f=t.from===o,d=!t.poll&&
!t.call&&Xn(t);return(0,gn.jsxs)("div",{className:"qr-toolbar",children:[(0,gn.jsx)(Fu,{icon:"react",label:i.react,className:"qr-emoji-picker",tabIndex:x,children:a.map(m=>(0,gn.jsx)("button",{type:"b\
utton",onClick:()=>l.toggleReaction(m),children:m},m))}),(0,gn.jsx)(me,{icon:"reply",label:i.reply,tabIndex:x,onClick:l.reply}),(0,gn.jsxs)(Fu,{icon:"more",label:i.moreActions,tabIndex:x,children:[r&&
t.targets.length===0&&(0,gn.jsx)(Jr,{icon:"chat",label:i.replyInThread,onClick:()=>r(t.id)}),d&&navigator.clipboard&&(0,gn.jsx)(Jr,{icon:"copy",label:i.copy,onClick:()=>{navigator.clipboard.writeText(
d).catch(s)}}),f&&d&&!t.streaming&&(0,gn.jsx)(Jr,{icon:"edit",label:i.edit,onClick:l.edit}),f&&(0,gn.jsx)(Jr,{icon:"recall",label:i.recall,danger:!0,onClick:l.recall}),(0,gn.jsx)(Jr,{icon:"trash",label:i.
deleteForMe,danger:!0,onClick:()=>c(!0)})]}),u&&(0,gn.jsx)(f0,{action:i.deleteForMe,question:i.confirmDelete,onConfirm:l.hide,onClose:()=>c(!1)})]})}var ue=A(P(),1),iN=(0,rN.memo)(function(t){let{conversation:n,message:r,quoted:i,continued:a,direct:o,onJump:s}=t,{strings:l,Avatar:u,MessageContent:c}=te(),{from:x,reply:f,recalled:d}=r,m=x===$n(),b=!m&&
!o&&!a,v=(0,ue.jsx)(c,{conversation:n,message:r});return x?(0,ue.jsxs)("div",{className:m?"qr-message qr-own":"qr-message","data-continued":a||void 0,children:[!m&&!o&&(0,ue.jsx)("div",{className:"qr-\
gutter",children:b&&(0,ue.jsx)(u,{id:x,name:Ct(r),url:r.sender?.avatar})}),(0,ue.jsxs)("div",{className:"qr-message-body",children:[(0,ue.jsx)("bdi",{className:b?`qr-sender ${$h(x)}`:"qr-sr-only",children:m?
l.you:Ct(r)}),(0,ue.jsxs)("div",{className:"qr-bubble-row",children:[(0,ue.jsxs)("div",{className:"qr-bubble",children:[r.forwarded&&!d&&(0,ue.jsx)("small",{className:"qr-forwarded",children:l.forwarded}),
f&&!d&&(0,ue.jsxs)("button",{type:"button",className:"qr-quote",onClick:()=>s?.({id:f.id}),children:[(0,ue.jsx)("b",{dir:"auto",children:i&&Ct(i)||l.reply}),(0,ue.jsx)("span",{dir:"auto",children:i?Er(
i,l):f.quote||l.earlierMessage})]}),v,(0,ue.jsx)(D5,{...t,own:m})]}),!d&&(0,ue.jsx)(tN,{...t})]}),(0,ue.jsx)(nN,{...t})]})]}):(0,ue.jsxs)("div",{className:"qr-system",children:[v,(0,ue.jsx)(nN,{...t})]})});
function D5({message:e,receipt:t,own:n}){let{strings:r,formats:i}=te(),{timestampMillis:a,streamEnd:o,recalled:s}=e,{read:l=0,audience:u=0}=t??{},c=l===0?r.sent:u===1?r.seen:r.seenBy(l,u),x=o?o!==1&&r.
stopped:e.editedMillis>0n&&!e.streaming&&r.edited;return(0,ue.jsxs)("small",{className:"qr-meta",children:[e.pinned&&(0,ue.jsx)(ve,{name:"pin",label:r.pinned}),e.disappearsMillis>0n&&(0,ue.jsx)(ve,{name:"\
clock",label:r.disappearing}),x&&!s&&(0,ue.jsx)("span",{children:x}),(0,ue.jsx)("time",{dir:"auto",dateTime:new Date(Number(a)).toISOString(),title:i.format("full",a),children:i.format("time",a)}),n&&
!s&&(0,ue.jsxs)("span",{className:"qr-status",title:c,"data-count":l>0&&u>1?l:void 0,children:[(0,ue.jsx)(ve,{name:l>0?"checks":"check"}),(0,ue.jsx)("span",{className:"qr-sr-only",children:c})]})]})}function nN({
conversation:e,message:t,onOpenThread:n}){let{strings:r}=te(),{toggleReaction:i,stop:a}=Ha(e,t),o=Number(t.threadSummary?.replies??0);return(0,ue.jsxs)("div",{className:"qr-chips",children:[t.reactions.
map(({emoji:s,count:l,own:u})=>(0,ue.jsxs)("button",{type:"button",className:"qr-chip qr-reaction","aria-pressed":u,onClick:()=>i(s),children:[s," ",l]},s)),o>0&&n&&(0,ue.jsxs)("button",{type:"button",
className:"qr-chip qr-replies",onClick:()=>n(t.id),children:[(0,ue.jsx)(ve,{name:"chat"}),(0,ue.jsx)("bdi",{children:r.replies(o)})]}),t.streaming&&(0,ue.jsx)("button",{type:"button",className:"qr-chi\
p",onClick:a,children:r.stop})]})}var bn=A(P(),1),I5={Attachment:XM,Avatar:Uu,ChatRow:UM,Composer:sT,ConversationHeader:lT,Markdown:Wk,MessageContent:fT,MessageView:iN,NewChat:PM},z5=["\u{1F44D}","\u2764\uFE0F","\u{1F602}","\u{1F389}",
"\u{1F62E}","\u{1F64F}"],U5=1e4;function aN({theme:e,dir:t,strings:n,components:r,reactions:i=z5,mediaUrl:a,className:o="",children:s}){let l=(0,Nr.useContext)(Rh)??navigator.language,u=/^zh\b/i.test(
l),c=(0,Nr.useMemo)(()=>new p0(l),[l]),x=(0,Nr.useMemo)(()=>({...I5,...r,strings:{...u?cT:uT,...n},formats:c,reactions:i,mediaUrl:a}),[r,u,n,c,i,a]);return P5(),(0,bn.jsx)(Yh.Provider,{value:x,children:(0,bn.jsxs)(
"div",{className:`qr-root ${o}`,"data-theme":e,dir:t,lang:u||n?l:"en",children:[(0,bn.jsx)(B5,{}),s,(0,bn.jsx)(H5,{})]})})}function P5(){let{client:e,report:t}=Z();(0,Nr.useEffect)(()=>{let n=()=>{e.setForeground(
!document.hidden).catch(t)};return document.hidden&&n(),document.addEventListener("visibilitychange",n),()=>document.removeEventListener("visibilitychange",n)},[e,t])}function B5(){let e=Ce(),{status:t,
error:n}=Sr();return(0,bn.jsxs)("div",{role:"status",children:[t==="ended"&&(0,bn.jsx)("p",{className:"qr-banner",children:e.signedOut(n?.message??"")}),t==="connecting"&&n&&(0,bn.jsxs)("details",{className:"\
qr-banner",children:[(0,bn.jsx)("summary",{children:e.reconnecting}),n.message]})]})}function H5(){let e=Ce(),{error:t}=Z(),n=(0,Nr.useSyncExternalStore)(t.subscribe,t.get);return(0,Nr.useEffect)(()=>{
if(!n)return;let r=setTimeout(()=>t.set(void 0),U5);return()=>clearTimeout(r)},[t,n]),n&&(0,bn.jsxs)("div",{className:"qr-toast",role:"alert",children:[(0,bn.jsx)("span",{dir:"auto",children:n.message}),
(0,bn.jsx)(me,{icon:"close",label:e.close,onClick:()=>t.set(void 0)})]})}var Pt=A(P(),1);function Db(e){return(0,Pt.jsx)(aN,{...e,children:(0,Pt.jsx)(G5,{...e})})}function G5({conversation:e,onConversationChange:t,header:n,footer:r}){let{strings:i,NewChat:a}=te(),[o,s]=(0,oo.useState)(
{id:""}),l=e??o.id,u=(f,d)=>{s({id:f,at:d}),t?.(f)},c=(0,oo.useRef)(null),x=(0,oo.useRef)(l);return(0,oo.useEffect)(()=>{let f=x.current;if(x.current=l,l||!f)return;let d=m=>c.current?.querySelector(m);
(d(`[data-conversation="${CSS.escape(f)}"]`)??d(".qr-list"))?.focus()},[l]),(0,Pt.jsxs)("div",{className:"qr-layout","data-open":l!=="",children:[(0,Pt.jsxs)("nav",{ref:c,className:"qr-sidebar","aria-\
label":i.chats,children:[n,(0,Pt.jsxs)("div",{className:"qr-sidebar-header",children:[(0,Pt.jsx)("h2",{children:i.chats}),(0,Pt.jsx)(a,{onCreated:u})]}),(0,Pt.jsx)(S0,{onSelect:f=>u(f.conversation,{...f}),
children:(0,Pt.jsx)(zM,{selected:l,onSelect:u})}),r]}),l?(0,Pt.jsx)(rT,{conversation:l,at:o.id===l?o.at:void 0,onBack:()=>u(""),autoFocus:!0}):(0,Pt.jsxs)("div",{className:"qr-placeholder",children:[(0,Pt.jsx)(
ve,{name:"chat"}),(0,Pt.jsx)("p",{children:i.chooseChat})]})]})}var el=A(V(),1);var Ib=A(V(),1);var lt=A(P(),1);function ud({preferences:e,error:t,onSignedIn:n}){let{texts:r,theme:i,switchLanguage:a}=e,[o,s]=(0,Ib.useState)(""),[l,u]=(0,Ib.useState)(t);return(0,lt.jsxs)("div",{className:"qr-root\
 sign-in","data-theme":i,children:[(0,lt.jsxs)("form",{className:"qr-form",onSubmit:c=>{c.preventDefault(),bp(o.trim()).then(n,u)},children:[(0,lt.jsx)("svg",{className:"logo",viewBox:"0 0 24 24","ari\
a-hidden":!0,children:(0,lt.jsx)("path",{d:"M12 6a6 6 0 1 0 0 12h6v-6a6 6 0 0 0-6-6z"})}),(0,lt.jsx)("h1",{children:r.welcome}),su?(0,lt.jsxs)("p",{children:[r.askForLink," ",(0,lt.jsx)("code",{children:"\
quorate user link NAME"})]}):(0,lt.jsxs)(lt.Fragment,{children:[(0,lt.jsx)("p",{children:r.anyName}),(0,lt.jsxs)("label",{className:"qr-field",children:[r.name,(0,lt.jsx)("input",{value:o,onChange:({target:c})=>s(
c.value),required:!0,maxLength:32,pattern:"[^,\uFF0C\u3001\u060C]*[^,\uFF0C\u3001\u060C\\s][^,\uFF0C\u3001\u060C]*",title:r.nameRule,placeholder:"tom",autoComplete:"off",autoCapitalize:"none",autoFocus:!0})]}),
(0,lt.jsx)("button",{className:"qr-button qr-primary",children:r.signIn})]}),l&&(0,lt.jsx)("div",{className:"qr-danger",role:"alert",children:l.message})]}),(0,lt.jsx)("button",{lang:r.otherLocale,onClick:a,
children:r.otherLanguage})]})}var Bt=A(P(),1);function oN({account:e,preferences:t}){let[n]=(0,el.useState)(()=>new Au(`quorate ${e.options.app} ${e.user}`));return(0,Bt.jsx)(Ah,{...e,store:n,locale:t.locale,children:(0,Bt.jsx)(V5,
{store:n,preferences:t})})}function F5(e){return addEventListener("hashchange",e),()=>removeEventListener("hashchange",e)}function j5(e){let t=URL.canParse(e)?new URL(e).pathname:"";return t.startsWith(
"/files/")?t:void 0}function V5(e){let t=(0,el.useSyncExternalStore)(F5,()=>location.hash),{status:n,error:r}=Sr();return su&&n==="ended"?(0,Bt.jsx)(ud,{preferences:e.preferences,error:r}):(0,Bt.jsx)(
Db,{conversation:new URLSearchParams(t.slice(1)).get("chat")??"",onConversationChange:i=>location.hash=i&&`chat=${encodeURIComponent(i)}`,theme:e.preferences.theme,mediaUrl:j5,footer:(0,Bt.jsx)(Y5,{...e})})}
function Y5({store:e,preferences:{texts:t,switchLanguage:n,switchTheme:r}}){let i=Ce(),a=hn(),o=$n(),s=zu(o),{node:l,status:u}=Sr(),c=Iu().totals?.loud;(0,el.useEffect)(()=>{document.title=`${c?`(${c}\
) `:""}${s} \xB7 Quorate chat`},[c,s]);let x=()=>{a.close().then(()=>e.clear()).finally(fw)},f=(m,b,v)=>(0,Bt.jsx)("button",{className:"qr-icon-button","aria-label":m,title:m,onClick:b,children:v}),d=m=>(0,Bt.jsx)(
"svg",{className:"qr-icon",viewBox:"0 0 24 24","aria-hidden":!0,children:(0,Bt.jsx)("path",{d:m})});return(0,Bt.jsxs)("div",{className:"account",children:[(0,Bt.jsx)(Uu,{id:o,name:s,online:!!l}),(0,Bt.jsxs)(
"div",{className:"qr-row-body",children:[(0,Bt.jsx)("h1",{dir:"auto",children:s}),(0,Bt.jsx)("small",{id:"connection",children:l?`${t.onNode} ${l}`:u==="ended"?i.offline:i.connecting})]}),f(t.otherLanguage,
n,t.otherLanguageShort),f(t.theme,r,d("M20 14.5A8.5 8.5 0 1 1 9.5 4a8 8 0 0 0 10.5 10.5z")),f(t.signOut,x,d("M10 4H5v16h5M10 12h10M16 8l4 4-4 4"))]})}var xc=A(V(),1);var $5={welcome:"Welcome to Quorate",anyName:"This cluster is for development, so any name works. Open a second tab to chat as someone else.",name:"Your name",nameRule:"A name without commas",signIn:"\
Sign in",signOut:"Sign out",askForLink:"Ask for a new link:",onNode:"On node",theme:"Switch between light and dark",otherLanguage:"\u5207\u6362\u5230\u4E2D\u6587",otherLanguageShort:"\u4E2D",otherLocale:"\
zh-CN"},X5={welcome:"\u6B22\u8FCE\u4F7F\u7528 Quorate",anyName:"\u8FD9\u662F\u5F00\u53D1\u96C6\u7FA4\uFF0C\u53EF\u7528\u4EFB\u610F\u540D\u5B57\u767B\u5F55\u3002\u518D\u6253\u5F00\u4E00\u4E2A\u6807\u7B7E\u9875\uFF0C\u5373\u53EF\u7528\u53E6\u4E00\u4E2A\u8EAB\u4EFD\u804A\u5929\u3002",
name:"\u4F60\u7684\u540D\u5B57",nameRule:"\u540D\u5B57\u4E0D\u80FD\u5305\u542B\u9017\u53F7",signIn:"\u767B\u5F55",signOut:"\u9000\u51FA\u767B\u5F55",askForLink:"\u8BF7\u7D22\u53D6\u65B0\u7684\u767B\u5F55\u94FE\u63A5\uFF1A",
onNode:"\u5DF2\u8FDE\u63A5\u8282\u70B9",theme:"\u5207\u6362\u6D45\u8272\u6216\u6DF1\u8272",otherLanguage:"Switch to English",otherLanguageShort:"EN",otherLocale:"en"},sN=e=>e.startsWith("zh")?X5:$5;function lN(){let[e,t]=(0,xc.useState)(sessionStorage.getItem("locale")??navigator.language),[n,r]=(0,xc.useState)(sessionStorage.getItem("theme")??void 0),i=sN(e);return(0,xc.useEffect)(()=>{document.
documentElement.lang=e.startsWith("zh")?e:"en"},[e]),{locale:e,theme:n,texts:i,switchLanguage:()=>{sessionStorage.setItem("locale",i.otherLocale),t(i.otherLocale)},switchTheme:()=>{let o=(n?n==="dark":
matchMedia("(prefers-color-scheme: dark)").matches)?"light":"dark";sessionStorage.setItem("theme",o),r(o)}}}var fc=A(P(),1);function K5(e){let t=lN(),[n,r]=(0,cd.useState)(e.account);return n?(0,fc.jsx)(oN,{account:n,preferences:t}):(0,fc.jsx)(ud,{preferences:t,error:e.error,onSignedIn:r})}addEventListener(
"hashchange",()=>yp()&&location.reload());var Q5=await xw().then(e=>({account:e}),e=>({error:e}));(0,uN.createRoot)(document.querySelector("main")).render((0,fc.jsx)(cd.StrictMode,{children:(0,fc.jsx)(
K5,{...Q5})}));
/*! Bundled license information:

react/cjs/react.production.js:
  (**
   * @license React
   * react.production.js
   *
   * Copyright (c) Meta Platforms, Inc. and affiliates.
   *
   * This source code is licensed under the MIT license found in the
   * LICENSE file in the root directory of this source tree.
   *)

scheduler/cjs/scheduler.production.js:
  (**
   * @license React
   * scheduler.production.js
   *
   * Copyright (c) Meta Platforms, Inc. and affiliates.
   *
   * This source code is licensed under the MIT license found in the
   * LICENSE file in the root directory of this source tree.
   *)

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

react-dom/cjs/react-dom-client.production.js:
  (**
   * @license React
   * react-dom-client.production.js
   *
   * Copyright (c) Meta Platforms, Inc. and affiliates.
   *
   * This source code is licensed under the MIT license found in the
   * LICENSE file in the root directory of this source tree.
   *)

react/cjs/react-jsx-runtime.production.js:
  (**
   * @license React
   * react-jsx-runtime.production.js
   *
   * Copyright (c) Meta Platforms, Inc. and affiliates.
   *
   * This source code is licensed under the MIT license found in the
   * LICENSE file in the root directory of this source tree.
   *)
*/
