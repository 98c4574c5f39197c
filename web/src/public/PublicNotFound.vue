<template>
  <h1>页面不存在</h1>
  <p>地址可能已改变或输入有误。请回到 <RouterLink to="/">首页</RouterLink>。</p>
</template>
