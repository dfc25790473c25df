/** Enter submits only a form that has a submit button, and that of a dialog lies outside its form. */
export const SubmitOnEnter = () => <input type="submit" hidden />;
